// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.event.GossipEvent.BlockRoute;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Two organizations, of three nodes and of one; the first of each publishes. */
class DeliveryTrackerTest {
  private static final long MILLI = 1_000_000;

  private final DeliveryTracker tracker = new DeliveryTracker(List.of("a0", "a1", "a2", "b0"));

  private void publish(long number, long atMillis) {
    tracker.published(number, atMillis * MILLI);
    tracker.publishedBy("a0", number);
    tracker.publishedBy("b0", number);
  }

  private void deliver(String node, long number, BlockRoute route, long atMillis) {
    delivered(node, number, route);
    tracker.received(node, number, atMillis * MILLI);
  }

  private void delivered(String node, long number, BlockRoute route) {
    tracker
        .listenerOf(node)
        .on(
            new GossipEvent.BlockDelivered(
                ChannelId.of("c"), number, route, PkiId.NONE, 1, Duration.ZERO));
  }

  @Test
  void countsDeliveriesExceptToPublishers() {
    publish(1, 0);
    deliver("a1", 1, BlockRoute.PUSHED, 5);
    assertThat(tracker.isComplete()).isFalse();
    deliver("a2", 1, BlockRoute.PULLED, 8);
    assertThat(tracker.isComplete()).isTrue();

    DeliveryReport report = tracker.report(0);
    assertThat(report.published()).isEqualTo(1);
    assertThat(report.expected()).isEqualTo(2);
    assertThat(report.deliveries()).isEqualTo(2);
    assertThat(report.pulled()).isEqualTo(1);
    assertThat(report.isExact()).isTrue();
    assertThat(report.latencies().all().millis(100)).isEqualTo(8);
    assertThat(report.latencies().pushed().millis(100)).isEqualTo(5);
  }

  @Test
  void timeOfTheLastNodeCountsOnlyForBlocksThatReachedEveryNode() {
    publish(1, 0);
    publish(2, 10);
    publish(3, 20);
    deliver("a1", 1, BlockRoute.PUSHED, 5);
    deliver("a2", 1, BlockRoute.PUSHED, 7);
    deliver("a1", 2, BlockRoute.PUSHED, 11);
    deliver("a2", 2, BlockRoute.PULLED, 40);
    deliver("a1", 3, BlockRoute.PUSHED, 21);

    DeliveryReport report = tracker.report(0);
    assertThat(report.isExact()).isFalse();
    assertThat(report.latencies().lastNode().count()).isEqualTo(2);
    assertThat(report.latencies().lastNode().millis(100)).isEqualTo(30);
    assertThat(report.latencies().lastNodePushOnly().count()).isEqualTo(1);
    assertThat(report.latencies().lastNodePushOnly().millis(50)).isEqualTo(7);
  }

  @Test
  void repeatedDeliveryIsADuplicateAndDoesNotChangeTheLatency() {
    publish(1, 0);
    deliver("a1", 1, BlockRoute.PUSHED, 5);
    deliver("a1", 1, BlockRoute.PUSHED, 9);
    deliver("a2", 1, BlockRoute.PUSHED, 5);

    DeliveryReport report = tracker.report(0);
    assertThat(report.duplicates()).isEqualTo(1);
    assertThat(report.deliveries()).isEqualTo(report.expected());
    assertThat(report.isExact()).isFalse();
    assertThat(report.latencies().all().millis(100)).isEqualTo(5);
  }

  @Test
  void blocksBeforeTheFirstOneAreNotReported() {
    publish(1, 0);
    publish(2, 10);
    deliver("a1", 2, BlockRoute.PUSHED, 12);
    deliver("a2", 2, BlockRoute.PUSHED, 13);

    assertThat(tracker.report(2).isExact()).isTrue();
    assertThat(tracker.report(2).published()).isEqualTo(1);
    assertThat(tracker.report(0).isExact()).isFalse();
  }

  @Test
  void settledBlocksStayInTheReport() {
    for (int number = 1; number <= 5_000; number++) {
      publish(number, number);
      deliver("a1", number, BlockRoute.PUSHED, number + 2);
      deliver("a2", number, BlockRoute.PULLED, number + (number == 17 ? 40 : 4));
    }
    String before = tracker.report(0).toJson().toString();
    tracker.settle();

    assertThat(tracker.report(0).toJson()).hasToString(before);
    assertThat(tracker.report(0).isExact()).isTrue();
    assertThat(tracker.report(0).latencies().all().millis(100)).isEqualTo(40);
    assertThat(tracker.report(4_990).published()).as("settled and latest").isEqualTo(4_911);
    assertThat(tracker.isComplete()).isTrue();
  }

  @Test
  void blocksThatANodeGetsAfterTheyAreSettledAreCounted() {
    for (int number = 1; number <= 5_000; number++) {
      publish(number, number);
      deliver("a1", number, BlockRoute.PUSHED, number + 2);
    }
    tracker.settle();
    assertThat(tracker.isComplete()).isFalse();
    assertThat(tracker.isComplete(List.of("a0", "a1"))).isTrue();
    assertThat(tracker.isComplete(List.of("a2"))).isFalse();

    for (int number = 1; number <= 5_000; number++) {
      deliver("a2", number, BlockRoute.PULLED, 6_000);
    }

    assertThat(tracker.isComplete()).isTrue();
    assertThat(tracker.report(0).isExact()).isTrue();
    assertThat(tracker.report(0).pulled()).isEqualTo(5_000);
    assertThat(tracker.report(0).latencies().all().count()).as("those known").isEqualTo(6_000);
  }

  @Test
  void ownPublicationIsNoDelivery() {
    publish(1, 0);
    delivered("a0", 1, BlockRoute.PUBLISHED);
    assertThat(tracker.isComplete(List.of("a0"))).isTrue();
    assertThat(tracker.report(0).deliveries()).isZero();
  }

  @Test
  void reportsTheLatencyOfTheLatestBlock() {
    publish(1, 2);
    deliver("a1", 1, BlockRoute.PUSHED, 5);
    assertThat(tracker.latestMillis("a1")).hasValue(3);
    assertThat(tracker.latestMillis("a2")).isEmpty();
  }

  @Test
  void unknownNodeIsRejected() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> tracker.received("c9", 1, 1))
        .withMessageContaining("c9");
  }

  @Test
  void jsonFieldsHaveAFixedOrder() {
    publish(1, 0);
    deliver("a1", 1, BlockRoute.PUSHED, 5);
    assertThat(tracker.report(0).toJson().keySet())
        .containsExactly(
            "blocksPublished",
            "deliveries",
            "expectedDeliveries",
            "duplicateDeliveries",
            "pulledDeliveries",
            "latencyMillis",
            "pushLatencyMillis");
    assertThat(tracker.report(0).toJson())
        .hasEntrySatisfying(
            "latencyMillis",
            value -> assertThat(value).hasToString("{p50=5.0, p90=5.0, p99=5.0, max=5.0}"));
  }

  @Test
  void blockThatAKilledNodeHadNotStoredIsNoDuplicateAfterItsRestart() {
    publish(1, 0);
    deliver("a1", 1, BlockRoute.PUSHED, 5);
    delivered("a2", 1, BlockRoute.PUSHED);

    tracker.listenerOf("a2").on(new GossipEvent.ChannelConfigured(ChannelId.of("c"), 0));
    deliver("a2", 1, BlockRoute.PULLED, 9);

    assertThat(tracker.report(0).isExact()).isTrue();
  }
}
