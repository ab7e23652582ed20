// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.bootstrap.Cli;
import dev.hearsay.bootstrap.TestPorts;
import dev.hearsay.bootstrap.configuration.PeerSettingsReader;
import dev.hearsay.bootstrap.wiring.ListenerModule;
import dev.hearsay.cli.node.NodeOptions;
import dev.hearsay.crypto.block.BlockHeadline;
import dev.hearsay.crypto.block.BlockMaker;
import dev.hearsay.domain.channel.ChannelView;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.fixtures.LogCapture;
import dev.hearsay.fixtures.process.CommandResult;
import dev.hearsay.ledger.peer.ChannelFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The setup of tests that run nodes from a configuration, which starts as that of Org1's first
 * peer.
 */
@Timeout(300)
abstract class NodeFixture {
  static final ChannelId CHANNEL = ChannelId.of("mychannel");
  static final Duration TIMEOUT = Duration.ofMinutes(3);

  @TempDir Path temporary;
  NodeFolder folder;

  @BeforeEach
  void generateKeys() {
    folder = new NodeFolder(temporary);
  }

  // ---- Configuring

  /** Returns the genesis block of a channel that both organizations are in. */
  ChannelFile genesis(String channel) {
    return folder.channels(channel).getFirst();
  }

  /** Enables the admin API on a free port, and returns its address. */
  Endpoint chooseAdminAddress() {
    Endpoint address = Endpoint.of("127.0.0.1", TestPorts.next());
    folder.with("hearsay.adminAddress", address.text());
    return address;
  }

  /** Switches the configuration to the second peer, which bootstraps from the current one. */
  NodeFolder configureFollower() {
    String first = folder.value("peer.gossip.endpoint");
    return folder
        .configureSecondPeer()
        .with("hearsay.adminAddress", "off")
        .without("metrics.address")
        .with("peer.gossip.bootstrap", first);
  }

  /** Makes the node stand in elections that end quickly. */
  void electQuickly() {
    folder
        .with("peer.gossip.useLeaderElection", "true")
        .with("peer.gossip.election.membershipSampleInterval", "100ms")
        .with("peer.gossip.election.leaderElectionDuration", "100ms");
  }

  /** Redirects the channels' orderer to a local port that nothing listens on, and returns it. */
  String useSilentOrderer() {
    String address = "127.0.0.1:" + TestPorts.next();
    folder.with(
        "peer.deliveryclient.addressOverrides",
        "[{from: 'orderer0.orderer:7050', to: '" + address + "'}]");
    return address;
  }

  /** Writes the current configuration, and returns the argument of {@code --config}. */
  String config() {
    return folder.write("core.yaml").toString();
  }

  /** Returns the orderer, ready to sign the block after a configuration block. */
  BlockMaker ordererAfter(ChannelFile last) {
    BlockHeadline head = BlockHeadline.of(last.block()).orElseThrow();
    return folder
        .blockMaker(last.channel())
        .after(head.number(), head.hash(), head.lastConfiguration());
  }

  // ---- Running

  /** Starts a node with the current configuration. */
  NodeProcess start(ChannelFile... channels) {
    return start(NodeOptions.joining(List.of(channels)));
  }

  NodeProcess start(NodeOptions options, GossipMetrics... listeners) {
    return start(folder.write("core.yaml"), options, listeners);
  }

  static NodeProcess start(Path config, NodeOptions options, GossipMetrics... listeners) {
    return NodeProcess.start(
        new PeerSettingsReader().read(config),
        options,
        List.of(new ListenerModule(List.of(listeners))));
  }

  static NodeOptions withBlockLog(ChannelFile channel, Path blockLog) {
    return new NodeOptions(List.of(channel), blockLog, null, List.of());
  }

  /** Runs {@code hearsay node}, which must exit with code 2 and one line, and returns that line. */
  String startupError(String... options) {
    CommandResult result =
        Cli.run(
            Stream.concat(Stream.of("node", "--config", config()), Stream.of(options)).toList());

    assertThat(result.exitCode()).as(result.err()).isEqualTo(2);
    assertThat(result.err()).startsWith("hearsay: ").hasLineCount(1);
    return result.err();
  }

  /** Runs {@code hearsay publish} against a node. */
  CommandResult publish(Endpoint admin, int blocks) {
    return Cli.run(
        "publish",
        "--channel=" + CHANNEL,
        "--orderer=" + folder.ordererOrganization(),
        "--blocks=" + blocks,
        "--admin=" + admin.text());
  }

  // ---- Observing

  static ChannelView channelOf(NodeProcess node) {
    return node.service().view().channel(CHANNEL).orElseThrow();
  }

  static void awaitHeight(NodeProcess node, long height) {
    await().atMost(TIMEOUT).until(() -> channelOf(node).ledgerHeight() == height);
  }

  static void awaitLog(LogCapture log, String text, int times) {
    await().atMost(TIMEOUT).until(() -> log.contains(text, times));
  }
}
