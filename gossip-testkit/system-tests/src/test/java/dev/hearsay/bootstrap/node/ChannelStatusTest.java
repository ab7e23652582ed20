// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.jr.ob.JSON;
import dev.hearsay.bootstrap.Cli;
import dev.hearsay.bootstrap.TestPorts;
import dev.hearsay.bootstrap.compatibility.Promises;
import dev.hearsay.crypto.block.BlockMaker;
import dev.hearsay.domain.event.DeliveryEnd;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.fixtures.NewConfigurations;
import dev.hearsay.grpc.TestOrderer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What {@code hearsay channels} and the metrics say about leaders, orderers and ledgers. */
@Tag("slow")
class ChannelStatusTest extends NodeFixture {

  private final int metrics = TestPorts.next();
  private Bytes genesis;
  private BlockMaker maker;

  @BeforeEach
  void configure() {
    genesis = genesis("mychannel").block();
    maker = ordererAfter(genesis("mychannel"));
    folder.with("metrics.address", "127.0.0.1:" + metrics);
    electQuickly();
  }

  /** Starts a node that has an admin API. */
  private Running startWithAdmin() {
    String admin = chooseAdminAddress().text();
    return new Running(start(genesis("mychannel")), admin);
  }

  @Test
  void organizationKnowsItsLeaderAndTheLeaderItsOrderer() {
    try (TestOrderer orderer = SampleOrderer.sending(folder, genesis, maker.next(10).serialized());
        Running leader = startWithAdmin()) {
      leader.awaitLine("mychannel receives its blocks from orderer " + orderer.address());
      leader.awaitLine("mychannel is stored starting at block 0");
      leader.awaitLine("mychannel has its latest configuration in block 0");
      await()
          .atMost(TIMEOUT)
          .untilAsserted(() ->
              assertThat(leader.channels())
                  .containsPattern("mychannel +\\(this node\\) +2 +leader"));
      assertThat(scraped("gossip_orderer_connected")).isEqualTo(1);
      assertThat(scraped("gossip_leader_election_leader")).isEqualTo(1);

      configureFollower().with("peer.gossip.useLeaderElection", "false");
      try (Running other = startWithAdmin()) {
        await()
            .atMost(TIMEOUT)
            .untilAsserted(() ->
                assertThat(other.channels())
                    .containsPattern("mychannel +peer0.org1 +[0-9a-f]+ +2 +leader"));
        assertThat(other.channels())
            .containsPattern("mychannel +\\(this node\\) +\\d+\\n")
            .doesNotContain("orderer");
      }
    }
  }

  @Test
  void blockFromAnOrdererWaitsUntilTheLimitThatTheNodeNamesIsRaised() {
    try (TestOrderer _ = SampleOrderer.sending(folder, genesis, maker.next(20_000).serialized())) {
      folder.with("peer.maxRecvMsgSize", "10000");
      try (Running leader = startWithAdmin()) {
        await()
            .atMost(TIMEOUT)
            .untilAsserted(() ->
                assertThat(leader.channels())
                    .containsPattern("no blocks from orderers: .* 10000.*maximum receive size"));
      }

      folder.with("peer.maxRecvMsgSize", "30000");
      try (Running leader = startWithAdmin()) {
        await()
            .atMost(TIMEOUT)
            .untilAsserted(() ->
                assertThat(leader.channels()).containsPattern("mychannel +\\(this node\\) +2 "));
      }
    }
  }

  @Test
  void leaderSaysWhyNoOrdererSendsBlocks() {
    try (TestOrderer orderer = SampleOrderer.answering(folder, DeliveryEnd.FORBIDDEN);
        Running leader = startWithAdmin()) {
      leader.awaitLine(
          "mychannel receives no blocks from orderers: " + orderer.address() + ": FORBIDDEN: ");
      assertThat(scraped("gossip_orderer_connected")).isZero();
      assertThat(
              ScrapedMetrics.of(metrics)
                  .value("gossip_orderer_failures_total", "cause", "FORBIDDEN"))
          .isPositive();
    }
  }

  @Test
  void leaderSaysWhyItRejectsTheBlocksOfOrderers() {
    try (TestOrderer orderer = SampleOrderer.sending(folder, genesis, genesis);
        Running leader = startWithAdmin()) {
      leader.awaitLine(
          "mychannel receives no blocks from orderers: "
              + orderer.address()
              + ": block 1 does not extend the ledger: ");
      assertThat(
              ScrapedMetrics.of(metrics)
                  .value("gossip_orderer_failures_total", "cause", "INVALID_BLOCK"))
          .isPositive();
    }
  }

  @Test
  void stoppedLedgerIsShownWithTheReason() {
    Bytes refused =
        maker
            .configuring(
                NewConfigurations.after(
                    genesis,
                    NewConfigurations::addPolicy,
                    List.of(folder.administrators().getLast())))
            .serialized();
    try (TestOrderer _ = SampleOrderer.sending(folder, genesis, refused);
        Running leader = startWithAdmin()) {
      leader.awaitLine(
          "mychannel has stopped: block 1 of channel 'mychannel' has a configuration that was"
              + " rejected: ");
      assertThat(leader.channels()).containsPattern("mychannel +\\(this node\\) +1");
    }
  }

  @Test
  void everyPromisedKeyOfTheStateIsThere() throws IOException {
    SortedMap<String, String> keys = new TreeMap<>();
    try (TestOrderer _ = SampleOrderer.sending(folder, genesis);
        Running leader = startWithAdmin()) {
      configureFollower();
      try (Running follower = startWithAdmin()) {
        await()
            .atMost(TIMEOUT)
            .untilAsserted(() -> {
              assertThat(leader.ask("links")).contains("peer1.org1");
              assertThat(leader.channels()).contains("peer1.org1", " leader");
            });
        for (String part : List.of("status", "members", "channels", "identities", "links")) {
          String json = leader.ask(part, "--json");
          keys.putAll(Promises.keysIn(part, JSON.std.mapFrom(json), Set.of("height")));
        }
      }
    }

    Promises.in("state.txt").assertKeptBy(keys);
  }

  private double scraped(String metric) {
    return ScrapedMetrics.of(metrics).value(metric, "channel", "mychannel");
  }

  /** A node with its admin interface. */
  private record Running(NodeProcess node, String admin) implements AutoCloseable {
    String ask(String command, String... options) {
      List<String> words = new ArrayList<>(List.of(command, "--admin", admin));
      words.addAll(List.of(options));
      return Cli.run(words).text();
    }

    String channels() {
      return ask("channels");
    }

    void awaitLine(String start) {
      await()
          .atMost(TIMEOUT)
          .untilAsserted(
              () -> assertThat(channels().lines()).anyMatch(line -> line.startsWith(start)));
    }

    @Override
    public void close() {
      node.close();
    }
  }
}
