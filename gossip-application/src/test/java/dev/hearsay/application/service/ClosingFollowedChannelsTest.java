// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import static dev.hearsay.application.acceptance.RunningNodes.ORG;
import static dev.hearsay.application.acceptance.RunningNodes.done;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.application.acceptance.RunningNodes;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.ChannelStore;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Closing a node makes its consumers' positions durable, so that no block repeats. */
@Timeout(300)
class ClosingFollowedChannelsTest {
  @AutoClose private final RunningNodes nodes = new RunningNodes();
  private final GossipService node = nodes.start("a");
  private final CompletableFuture<Void> database = new CompletableFuture<>();

  /** A followed channel, and the part of its store that is durable. */
  private final class Channel {
    private final ChannelId name;
    private final ChannelStore durable = new InMemoryChannelStore();
    private final ChannelLog log;

    Channel(String name, BlockConsumer consumer) {
      this.name = ChannelId.of(name);
      var config = nodes.authority().newChannel(this.name, ORG);
      this.log = node.follow(config, new UnreliableStore(durable), consumer);
    }

    void publish() {
      long number = log.height();
      Bytes previous = durable.read(number - 1).orElse(Bytes.EMPTY);
      log.publish(number, nodes.authority().newBlock(name, number, previous, Bytes.utf8("entry")));
    }
  }

  @AfterEach
  void releaseConsumers() {
    database.complete(null);
  }

  /** Returns a channel with three blocks, whose consumer waits for the database in the second. */
  private Channel waitingInSecondBlock(String name, Runnable afterward) {
    CompletableFuture<Void> isPublished = new CompletableFuture<>();
    CompletableFuture<Void> isWaiting = new CompletableFuture<>();
    Channel channel =
        new Channel(
            name,
            (number, _) -> {
              isPublished.join(); // From here on, only closing makes the position durable.
              if (number == 2) {
                isWaiting.complete(null);
                database.join();
                afterward.run();
              }
            });
    for (int i = 0; i < 3; i++) {
      channel.publish();
    }
    isPublished.complete(null);
    done(isWaiting);
    return channel;
  }

  private CompletableFuture<Void> closeInBackground() {
    return CompletableFuture.runAsync(node::close, task -> new Thread(task).start());
  }

  /** A subscription's consumer would be abandoned after five seconds. */
  @Test
  @Tag("slow")
  void slowConsumerFinishesItsBlockAndCanPublishInAnotherChannel() {
    Channel output = new Channel("output", (_, _) -> {});
    Channel input = waitingInSecondBlock("input", output::publish);

    CompletableFuture<Void> closed = closeInBackground();
    assertThatThrownBy(() -> closed.get(6, SECONDS)).isInstanceOf(TimeoutException.class);
    database.complete(null);
    done(closed);

    assertThat(input.durable.position()).isEqualTo(3);
    assertThat(output.durable.height()).isEqualTo(2);
    assertThat(output.durable.position()).as("no block is passed on while closing").isEqualTo(1);
  }

  @Test
  void consumerThatClosesTheNodeIsNotWaitedFor() throws Exception {
    Channel channel = waitingInSecondBlock("input", node::close);

    database.complete(null);

    node.termination().toCompletableFuture().get(15, SECONDS);
    RunningNodes.awaitUntil(() -> channel.durable.position() == 3);
  }

  @Test
  @Tag("nightly")
  void consumersThatHangShareOneDeadlineAndKeepTheirEarlierProgress() throws Exception {
    List<Channel> channels =
        List.of(waitingInSecondBlock("one", () -> {}), waitingInSecondBlock("two", () -> {}));

    closeInBackground().get(35, SECONDS);

    assertThat(channels).allSatisfy(each -> assertThat(each.durable.position()).isEqualTo(2));
  }
}
