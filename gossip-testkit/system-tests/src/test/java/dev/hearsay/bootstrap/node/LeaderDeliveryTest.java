// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.cli.node.NodeOptions;
import dev.hearsay.domain.event.GossipEvent.LeaderChanged;
import dev.hearsay.fixtures.LogCapture;
import dev.hearsay.testkit.memory.RecordingMetrics;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node asks the orderers of its channel, at whose address nobody answers, or not. */
@Tag("slow")
class LeaderDeliveryTest extends NodeFixture {

  private final RecordingMetrics events = new RecordingMetrics();
  private String orderer;

  @BeforeEach
  void configure() {
    orderer = useSilentOrderer();
  }

  private NodeProcess startObserved() {
    return start(NodeOptions.joining(folder.channels("mychannel")), events);
  }

  @Test
  void nodeThatNeverLeadsNamesTheKeysThatWouldChangeThat() {
    try (LogCapture log = new LogCapture("hearsay.node");
        NodeProcess _ = startObserved()) {
      assertThat(log.lines())
          .filteredOn(line -> line.contains("orderer"))
          .containsExactly(
              "INFO the blocks of [mychannel] come from other peers only: to fetch them from the"
                  + " orderers as well, set peer.gossip.orgLeader or peer.gossip.useLeaderElection"
                  + " to true");
    }
    assertThat(events.count(LeaderChanged.class)).isZero();
  }

  @Test
  void staticLeaderAsksTheOrderer() {
    folder.with("peer.gossip.orgLeader", "true");

    assertAsksOrderer();
    assertThat(events.count(LeaderChanged.class)).isZero();
  }

  @Test
  @Tag("smoke")
  void candidateAsksTheOrdererWhenItLeads() {
    electQuickly();

    assertAsksOrderer();
    assertThat(events.events(LeaderChanged.class))
        .containsExactly(
            new LeaderChanged(CHANNEL, false),
            new LeaderChanged(CHANNEL, true),
            new LeaderChanged(CHANNEL, false));
  }

  private void assertAsksOrderer() {
    try (LogCapture log = new LogCapture("dev.hearsay.peer.delivery");
        NodeProcess _ = startObserved()) {
      awaitLog(log, "orderer " + orderer + " is not sending blocks", 1);
    }
  }
}
