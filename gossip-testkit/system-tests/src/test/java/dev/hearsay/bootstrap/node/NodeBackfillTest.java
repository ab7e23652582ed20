// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.application.ledger.BlockLog;
import dev.hearsay.bootstrap.CommandResult;
import dev.hearsay.bootstrap.TestPorts;
import dev.hearsay.bootstrap.configuration.PeerSettingsReader;
import dev.hearsay.bootstrap.plugin.PluginAlgorithms;
import dev.hearsay.cli.node.NodeOptions;
import dev.hearsay.crypto.block.BlockMaker;
import dev.hearsay.crypto.generate.OrganizationFiles;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.fixtures.LogCapture;
import dev.hearsay.fixtures.NewConfigurations;
import dev.hearsay.ledger.ChannelFile;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests a node that joins with a configuration block in the middle of the chain. */
@Timeout(300)
class NodeBackfillTest {

  private static final ChannelId CHANNEL = ChannelId.of("mychannel");
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final int OLD_BLOCKS = 20;
  private static final long JOIN_BLOCK = OLD_BLOCKS + 1;

  @TempDir private Path temporary;
  private final Endpoint admin = Endpoint.of("127.0.0.1", TestPorts.next());
  private final int metricsPort = TestPorts.next();
  private NodeFolder folder;
  private Path sourceConfiguration;
  private ChannelFile genesis;
  private ChannelFile latest;

  /** Writes the whole chain to the block log of the first node, and configures the second node. */
  @BeforeEach
  void createChain() throws IOException {
    folder = new NodeFolder(temporary);
    String source = folder.value("peer.gossip.endpoint");
    genesis =
        ChannelFile.named("--channel", folder.channel("mychannel", folder.firstOrgInChannel()));
    BlockMaker orderer =
        new BlockMaker(
                CHANNEL,
                new OrganizationFiles("OrdererMSP", folder.ordererOrganization())
                    .firstOrderer(new PluginAlgorithms()),
                new SplittableRandom(1))
            .after(0, genesis.headline().hash(), 0);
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
      log.append(JOIN_BLOCK, update);
      latest = ChannelFile.read(Files.write(temporary.resolve("latest.block"), update.toArray()));
    }
    sourceConfiguration = folder.write("source.yaml");
    folder
        .configureSecondPeer()
        .with("peer.gossip.bootstrap", source)
        .with("hearsay.adminAddress", admin.text())
        .with("metrics.address", "127.0.0.1:" + metricsPort);
  }

  private NodeProcess startSource() {
    return NodeProcess.start(
        new PeerSettingsReader().read(sourceConfiguration),
        new NodeOptions(List.of(genesis), temporary.resolve("source.log"), null, List.of()));
  }

  private NodeProcess startLate() {
    return NodeProcess.start(
        new PeerSettingsReader().read(folder.write("late.yaml")),
        NodeOptions.joining(List.of(latest)));
  }

  private String channels() {
    return CommandResult.of(List.of("channels", "--admin", admin.text())).out();
  }

  private void awaitChannels(String sentence) {
    await().atMost(TIMEOUT).untilAsserted(() -> assertThat(channels()).contains(sentence));
  }

  private String metrics() throws IOException {
    try (InputStream in =
        URI.create("http://127.0.0.1:" + metricsPort + "/metrics").toURL().openStream()) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  @Test
  void progressIsReportedUntilASourceAppears() throws IOException {
    try (LogCapture log = new LogCapture("hearsay.node");
        NodeProcess _ = startLate()) {
      awaitChannels("mychannel cannot be backfilled right now: no peer or orderer can be asked");
      assertThat(channels()).contains("mychannel is being backfilled: 21 to go");
      assertThat(metrics()).contains("gossip_state_backfill_remaining{channel=\"mychannel\"} 21.0");
      assertThat(log.contains("backfilling old blocks, 21 to go", 1)).isTrue();

      try (NodeProcess _ = startSource()) {
        await().atMost(TIMEOUT).until(() -> log.contains("backfill is complete", 1));
      }

      assertThat(channels()).contains("is stored starting at block 0").doesNotContain("backfilled");
      assertThat(metrics()).contains("gossip_state_backfill_remaining{channel=\"mychannel\"} 0.0");
    }
  }

  /** With backfill off, a node writes exactly the files that earlier versions wrote. */
  @Test
  void ledgerWithoutHistoryIsBackfilledOnceTheSettingIsOn() throws IOException {
    try (NodeProcess _ = startSource()) {
      folder.with("hearsay.backfill", "off");
      try (NodeProcess late = startLate()) {
        await().atMost(TIMEOUT).until(() -> !late.service().peersOfChannel(CHANNEL).isEmpty());
        assertThat(channels())
            .contains("is stored starting at block 21")
            .doesNotContain("backfilled");
      }
      try (Stream<Path> files = Files.walk(temporary)) {
        assertThat(files).noneMatch(file -> file.endsWith("mychannel.blocks.history"));
      }

      folder.without("hearsay.backfill");
      try (NodeProcess _ = startLate()) {
        awaitChannels("is stored starting at block 0");
      }
    }
    folder.with("hearsay.backfill", "off");
    try (NodeProcess _ = startLate()) {
      assertThat(channels()).contains("is stored starting at block 0");
    }
  }
}
