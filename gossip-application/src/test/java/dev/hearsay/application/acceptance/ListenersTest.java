// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.acceptance;

import static dev.hearsay.application.acceptance.RunningNodes.CHANNEL;
import static dev.hearsay.application.acceptance.RunningNodes.awaitUntil;
import static dev.hearsay.application.acceptance.RunningNodes.config;
import static dev.hearsay.application.acceptance.RunningNodes.done;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.service.RunningNode;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.port.GossipMetrics;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What an application may do in a listener. */
@Timeout(300)
class ListenersTest {

  private static final GossipEvent EVENT = new GossipEvent.BlocksWaiting(CHANNEL, 0);

  @AutoClose private final RunningNodes nodes = new RunningNodes();
  private final CompletableFuture<RunningNode> self = new CompletableFuture<>();
  private final CompletableFuture<Void> gate = new CompletableFuture<>();

  private RunningNode start(GossipMetrics... listeners) {
    self.complete(nodes.node("alice").listener(GossipMetrics.all(List.of(listeners))).start());
    return self.join();
  }

  @Test
  void listenersThatBlockThrowOrInterruptAffectOnlyThemselves() throws InterruptedException {
    BlockingQueue<Long> seen = new LinkedBlockingQueue<>();
    GossipMetrics rude =
        event -> {
          if (event instanceof GossipEvent.BlockDelivered block) {
            done(self.join().updateMetadata(Bytes.utf8("busy")));
            seen.add(block.number());
          }
          Thread.currentThread().interrupt();
          throw new AssertionError("a bug in the listener");
        };
    RunningNode alice = start(event -> gate.join(), rude);
    RunningNode bob = nodes.start("bob");
    nodes.joinChannel();

    for (long number = 1; number <= 3; number++) {
      done(bob.gossip(nodes.block(number)));
      assertThat(seen.take()).isEqualTo(number);
    }

    assertThat(alice.termination()).isNotDone();
    gate.complete(null);
  }

  @Test
  void queriesAreNeverOlderThanTheEvent() {
    CompletableFuture<Integer> peers = new CompletableFuture<>();
    start(event -> {
      if (event instanceof GossipEvent.MemberAlive) {
        peers.complete(self.join().peers().size());
      }
    });
    nodes.start("bob");

    nodes.connectAll();

    assertThat(peers.join()).isEqualTo(1);
  }

  @Test
  void listenerThatLosesMembershipEventsDoesNotStopTheNode() {
    RunningNode alice = start(event -> gate.join());

    for (int i = 0; i < 50_000; i++) {
      alice
          .metrics()
          .on(new GossipEvent.MemberUpdated(PkiId.NONE, Endpoint.NONE, Endpoint.NONE, Bytes.EMPTY));
    }

    done(alice.joinChan(config(1)));
    assertThat(alice.termination()).isNotDone();
    gate.complete(null);
  }

  @Test
  void listenerMayCloseTheNode() {
    RunningNode alice =
        start(event -> {
          if (event.equals(EVENT)) {
            self.join().close();
            gate.complete(null);
          }
        });

    alice.metrics().on(EVENT);

    done(alice.termination());
    assertThat(gate).as("close() has returned to the listener").isDone();
  }

  @Test
  void threadOfAListenerHasEndedWhenCloseReturns() {
    List<Thread> threads = new CopyOnWriteArrayList<>();
    RunningNode alice =
        start(event -> {
          if (event.equals(EVENT)) {
            threads.add(Thread.currentThread());
          }
        });
    alice.metrics().on(EVENT);
    awaitUntil(() -> threads.size() == 1);

    alice.close();

    assertThat(threads.getFirst().isAlive()).isFalse();
  }
}
