// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.acceptance;

import static dev.hearsay.application.acceptance.RunningNodes.CHANNEL;
import static dev.hearsay.application.acceptance.RunningNodes.TIMEOUT;
import static dev.hearsay.application.acceptance.RunningNodes.UNKNOWN;
import static dev.hearsay.application.acceptance.RunningNodes.awaitUntil;
import static dev.hearsay.application.acceptance.RunningNodes.done;
import static dev.hearsay.application.acceptance.RunningNodes.heightOfItsOnlyPeer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.application.service.Await;
import dev.hearsay.application.service.RunningNode;
import dev.hearsay.application.service.UnknownChannelException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Waiting until peers report a block. */
@Timeout(300)
class AwaitPeersTest {
  @AutoClose private final RunningNodes nodes = new RunningNodes();
  private final RunningNode alice = nodes.start("alice");

  @Test
  @Tag("slow")
  void waitEndsWhenEnoughPeersReportAHeightAboveTheNumber() throws Exception {
    RunningNode bob = nodes.start("bob");
    nodes.joinChannel();
    FutureTask<Boolean> wait = startWaitingFor(4);

    done(bob.updateLedgerHeight(5, CHANNEL)); // No block exists, because only heights count.

    assertThat(wait.get()).isTrue();
    assertThat(heightOfItsOnlyPeer(alice)).isEqualTo(5);
    assertThatThrownBy(() -> Await.peersWithBlock(alice, CHANNEL, 5, 1, Duration.ZERO))
        .isInstanceOf(TimeoutException.class);
    assertThatThrownBy(() -> Await.peersWithBlock(alice, CHANNEL, -1, 1, Duration.ZERO))
        .hasMessageEndingWith("above 18446744073709551615");
    assertThatThrownBy(() -> Await.peersWithBlock(alice, CHANNEL, 4, 2, Duration.ofMillis(1)))
        .hasMessage("only 1 of 2 peers in channel trade report a ledger height above 4");
  }

  @Test
  void waitFailsWhenTheNodeStops() {
    nodes.joinChannel();
    FutureTask<Boolean> wait = startWaitingFor(1);

    alice.close();

    assertThatThrownBy(wait::get).cause().hasMessage("the node has stopped");
    assertThatIllegalStateException()
        .isThrownBy(() -> Await.peersWithBlock(alice, CHANNEL, 1, 1, TIMEOUT));
  }

  @Test
  void waitCanBeInterrupted() {
    nodes.joinChannel();
    Thread.currentThread().interrupt();

    assertThatThrownBy(() -> Await.peersWithBlock(alice, CHANNEL, 1, 1, TIMEOUT))
        .isInstanceOf(InterruptedException.class);
  }

  @Test
  void unknownChannelAndNegativeCountAreRejected() {
    assertThatThrownBy(() -> Await.peersWithBlock(alice, UNKNOWN, 1, 1, TIMEOUT))
        .isInstanceOf(UnknownChannelException.class);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Await.peersWithBlock(alice, CHANNEL, 1, -1, TIMEOUT));
  }

  /** Returns once another thread waits for one peer, with a timeout that never expires. */
  private FutureTask<Boolean> startWaitingFor(long number) {
    FutureTask<Boolean> wait =
        new FutureTask<>(() -> {
          Await.peersWithBlock(alice, CHANNEL, number, 1, ChronoUnit.FOREVER.getDuration());
          return true;
        });
    Thread thread = Thread.ofPlatform().daemon().start(wait);
    awaitUntil(() -> wait.isDone() || thread.getState() == Thread.State.TIMED_WAITING);
    assertThat(wait).isNotDone();
    return wait;
  }
}
