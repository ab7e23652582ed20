// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.bootstrap.TestPorts;
import dev.hearsay.domain.event.GossipEvent.LeaderChanged;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.fixtures.LogCapture;
import dev.hearsay.testkit.memory.RecordingMetrics;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node asks the orderers of its channel, at whose address nobody answers, or not. */
@Timeout(300)
class LeaderDeliveryTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final ChannelId CHANNEL = ChannelId.of("mychannel");

  private final RecordingMetrics events = new RecordingMetrics();
  private final String orderer = "127.0.0.1:" + TestPorts.next();

  @TempDir private Path temporary;
  private NodeFolder folder;

  @BeforeEach
  void generateKeys() {
    folder =
        new NodeFolder(temporary)
            .with(
                "peer.deliveryclient.addressOverrides",
                "[{from: 'orderer0.orderer:7050', to: '" + orderer + "'}]");
  }

  private NodeProcess start() {
    return StartedNode.of(folder.write("core.yaml"), folder.channel(CHANNEL.toString()), events);
  }

  @Test
  void nodeThatNeverLeadsNamesTheKeysThatWouldChangeThat() {
    try (LogCapture log = new LogCapture("hearsay.node");
        NodeProcess _ = start()) {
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
  void candidateAsksTheOrdererWhenItLeads() {
    folder
        .with("peer.gossip.useLeaderElection", "true")
        .with("peer.gossip.election.membershipSampleInterval", "100ms")
        .with("peer.gossip.election.leaderElectionDuration", "100ms");

    assertAsksOrderer();
    assertThat(events.events(LeaderChanged.class))
        .containsExactly(
            new LeaderChanged(CHANNEL, false),
            new LeaderChanged(CHANNEL, true),
            new LeaderChanged(CHANNEL, false));
  }

  private void assertAsksOrderer() {
    try (LogCapture log = new LogCapture("dev.hearsay.application.delivery");
        NodeProcess _ = start()) {
      await()
          .atMost(TIMEOUT)
          .until(() -> log.contains("orderer " + orderer + " is not sending blocks", 1));
    }
  }
}
