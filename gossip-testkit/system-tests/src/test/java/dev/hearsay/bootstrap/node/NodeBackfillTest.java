// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.bootstrap.Cli;
import dev.hearsay.bootstrap.TestPorts;
import dev.hearsay.crypto.block.BlockMaker;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.fixtures.LogCapture;
import dev.hearsay.fixtures.NewConfigurations;
import dev.hearsay.ledger.BlockLog;
import dev.hearsay.ledger.peer.ChannelFile;
import dev.hearsay.wire.HashFunctions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests a node that joins with a configuration block in the middle of the chain. */
class NodeBackfillTest extends NodeFixture {

  private static final int OLD_BLOCKS = 20;
  private static final long JOIN_BLOCK = OLD_BLOCKS + 1;

  private final int metricsPort = TestPorts.next();
  private Endpoint admin;
  private Path sourceConfiguration;
  private ChannelFile genesis;
  private ChannelFile latest;

  /** Writes the whole chain to the block log of the first node, and configures the second node. */
  @BeforeEach
  void createChain() throws IOException {
    genesis =
        ChannelFile.named(
            "--channel",
            folder.channel("mychannel", folder.firstOrgInChannel()),
            SignatureProvider::hashNamed);
    BlockMaker orderer = ordererAfter(genesis);
    try (BlockLog log = BlockLog.open(temporary.resolve("source.log"), 1)) {
      for (long number = 1; number <= OLD_BLOCKS; number++) {
        log.appendLater(number, orderer.next(10).serialized());
      }
      Bytes update =
          orderer
              .configuring(
                  NewConfigurations.after(
                      genesis.block(), NewConfigurations::addPolicy, folder.administrators()))
              .serialized();
      log.appendLater(JOIN_BLOCK, update);
      log.force();
      latest =
          ChannelFile.read(
              Files.write(temporary.resolve("latest.block"), update.toArray()), HashFunctions.NONE);
    }
    sourceConfiguration = folder.write("source.yaml");
    configureFollower().with("metrics.address", "127.0.0.1:" + metricsPort);
    admin = chooseAdminAddress();
  }

  private NodeProcess startSource() {
    return start(sourceConfiguration, withBlockLog(genesis, temporary.resolve("source.log")));
  }

  private String channels() {
    return Cli.run(List.of("channels", "--admin", admin.text())).out();
  }

  private void awaitChannels(String sentence) {
    await().atMost(TIMEOUT).untilAsserted(() -> assertThat(channels()).contains(sentence));
  }

  private double remaining() {
    return ScrapedMetrics.of(metricsPort)
        .value("gossip_state_backfill_remaining", "channel", "mychannel");
  }

  @Test
  @Tag("slow")
  void progressIsReportedUntilASourceAppears() {
    try (LogCapture log = new LogCapture("hearsay.node");
        NodeProcess _ = start(latest)) {
      awaitChannels("mychannel cannot be backfilled right now: no peer or orderer can be asked");
      assertThat(channels())
          .contains("mychannel is backfilling old blocks: 21 to go, 4% (1 of 22 blocks)");
      assertThat(Cli.run(List.of("channels", "--json", "--admin", admin.text())).out())
          .contains("BACKFILL", "\"done\"", "\"total\"", "\"message\"");
      assertThat(remaining()).isEqualTo(21);
      assertThat(log.contains("backfilling old blocks, 21 to go", 1)).isTrue();

      try (NodeProcess source = startSource()) {
        awaitLog(log, "backfill is complete", 1);
      }

      assertThat(channels()).contains("is stored starting at block 0").doesNotContain("backfill");
      assertThat(remaining()).isZero();
    }
  }

  /** With backfill off, a node writes exactly the files that earlier versions wrote. */
  @Test
  void ledgerWithoutHistoryIsBackfilledOnceTheSettingIsOn() throws IOException {
    try (NodeProcess _ = startSource()) {
      folder.with("hearsay.backfill", "off");
      try (NodeProcess late = start(latest)) {
        await().atMost(TIMEOUT).until(() -> !late.service().peersOfChannel(CHANNEL).isEmpty());
        assertThat(channels())
            .contains("is stored starting at block 21")
            .doesNotContain("backfill");
      }
      try (Stream<Path> files = Files.walk(temporary)) {
        assertThat(files).noneMatch(file -> file.endsWith("mychannel.blocks.history"));
      }

      folder.without("hearsay.backfill");
      try (NodeProcess restarted = start(latest)) {
        awaitChannels("is stored starting at block 0");
      }
    }
    folder.with("hearsay.backfill", "off");
    try (NodeProcess _ = start(latest)) {
      assertThat(channels()).contains("is stored starting at block 0");
    }
  }
}
