// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.memory;

import static dev.hearsay.testkit.memory.Stations.started;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.testkit.contracts.CommStation;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Messages that are written to a link at one moment arrive in one delivery. */
class DeliveryMomentTest {

  private static final LinkId LINK = LinkId.outbound(1);
  private static final Envelope A = Envelope.unsigned(Bytes.utf8("a"));
  private static final Envelope B = Envelope.unsigned(Bytes.utf8("b"));
  private static final Envelope C = Envelope.unsigned(Bytes.utf8("c"));

  private final HeldDelivery delivery = new HeldDelivery();
  private final MemoryNetwork network = new MemoryNetwork(delivery);
  private final CommStation alice = started(network, "alice");
  private final CommStation bob = started(network, "bob");

  /** Holds all deliveries until the test runs them, with a moment that the test sets. */
  private static final class HeldDelivery implements Delivery {
    private final Queue<Runnable> pending = new ArrayDeque<>();
    private long moment;

    @Override
    public void deliver(Transit transit, Runnable action) {
      pending.add(action);
    }

    @Override
    public long moment() {
      return moment;
    }

    void runAll() {
      while (!pending.isEmpty()) {
        pending.remove().run();
      }
    }
  }

  @BeforeEach
  void connect() {
    alice.comm().dial(LINK, bob.endpoint());
    delivery.runAll();
    bob.comm().request(LinkId.inbound(1), 10);
    delivery.runAll();
    delivery.moment = 1;
  }

  private List<Envelope> read() {
    return bob.recorder().envelopes(LinkId.inbound(1));
  }

  @Test
  void messagesOfOneMomentArriveInOneDeliveryAndInOrder() {
    alice.comm().write(LINK, A);
    alice.comm().write(LINK, B);
    alice.comm().write(LINK, C);
    assertThat(delivery.pending).hasSize(1);

    delivery.pending.remove().run();

    assertThat(read()).containsExactly(A, B, C);
  }

  @Test
  void messagesOfALaterMomentArriveInAnotherDelivery() {
    alice.comm().write(LINK, A);
    delivery.moment = 2;
    alice.comm().write(LINK, B);
    alice.comm().write(LINK, C);
    assertThat(delivery.pending).hasSize(2);

    delivery.pending.remove().run();
    assertThat(read()).containsExactly(A);

    delivery.pending.remove().run();
    assertThat(read()).containsExactly(A, B, C);
  }

  @Test
  void messageAfterADeliveryAtTheSameMomentNeedsAnotherDelivery() {
    alice.comm().write(LINK, A);
    delivery.runAll();

    alice.comm().write(LINK, B);
    delivery.runAll();

    assertThat(read()).containsExactly(A, B);
  }
}
