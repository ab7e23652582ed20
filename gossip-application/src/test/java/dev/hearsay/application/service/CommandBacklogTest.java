// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.application.node.Input.Command;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.Lane;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class CommandBacklogTest {

  private static final Command LARGE =
      new Command.Send(
          ChannelId.NONE, Envelope.unsigned(Bytes.wrap(new byte[5 << 20])), Lane.BLOCKS, List.of());

  private final CommandBacklog backlog = new CommandBacklog(Duration.ofHours(1));

  /** Starts an interrupted caller. Its result is whether it still has the interrupt flag. */
  private FutureTask<Boolean> waitingCaller() {
    FutureTask<Boolean> call =
        new FutureTask<>(() -> {
          Thread.currentThread().interrupt();
          backlog.awaitRoom();
          return Thread.interrupted();
        });
    Thread caller = Thread.ofPlatform().daemon().start(call);
    await()
        .pollInterval(Duration.ofMillis(1))
        .until(() -> caller.getState() == Thread.State.TIMED_WAITING);
    return call;
  }

  @Test
  void callerWaitsUntilALargeMessageHasBeenHandled() throws Exception {
    backlog.add(LARGE);
    FutureTask<Boolean> call = waitingCaller();

    backlog.remove(LARGE);

    assertThat(call.get()).isTrue();
  }

  @Test
  void callerWaitsBehindManySmallCommandsUntilTheNodeStops() throws Exception {
    for (int i = 0; i < 1_024; i++) {
      backlog.awaitRoom();
      backlog.add(new Command.CountQueued());
    }
    FutureTask<Boolean> call = waitingCaller();

    backlog.close();

    assertThat(call.get()).isTrue();
  }
}
