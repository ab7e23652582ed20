// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.jr.ob.JSON;
import dev.hearsay.bootstrap.node.CoreYamlLauncher;
import dev.hearsay.bootstrap.node.NodeFolder;
import dev.hearsay.bootstrap.node.NodeProcess;
import dev.hearsay.bootstrap.node.StartedNode;
import dev.hearsay.crypto.msp.ChannelOrganizations;
import dev.hearsay.domain.config.ChannelConfig.Organization;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.port.GossipMetrics;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import picocli.CommandLine;

/**
 * Two peers of Org1 and one of Org2, correctly configured until a test changes that. The doctor
 * examines the first one.
 */
final class TwoOrganizations implements AutoCloseable {
  /** What tests set, and a correct configuration does not need. */
  private static final List<String> CHANGED =
      List.of(
          "peer.keepalive.client.interval",
          "peer.tls.clientCert.file",
          "peer.tls.clientKey.file",
          "peer.gossip.orgLeader",
          "peer.gossip.useLeaderElection",
          "peer.deliveryclient.blockGossipEnabled",
          "peer.maxRecvMsgSize",
          "peer.deliveryclient.addressOverrides");

  private final NodeFolder folder;
  private final Endpoint second;
  private final Endpoint other;
  private final Path secondConfiguration;
  private final Path otherConfiguration;
  private final List<NodeProcess> running = new ArrayList<>();

  TwoOrganizations(Path temporary) {
    folder = new NodeFolder(temporary);
    String root = folder.value("peer.tls.rootcert.file");
    Path otherRoot = folder.secondOrgPeer().tlsFolder().resolve("ca.crt");
    folder.with("peer.tls.rootcert.file", otherRoot.toString());
    otherConfiguration = visible(folder.configureSecondOrgPeer()).write("other.yaml");
    other = endpoint();
    folder.with("peer.tls.rootcert.file", root).with("peer.localMspId", "Org1MSP");
    secondConfiguration = visible(folder.configureSecondPeer()).write("second.yaml");
    second = endpoint();
    configureFirst();
  }

  /** Configures the first peer correctly again, with another port. */
  void configureFirst() {
    CHANGED.forEach(folder::without);
    visible(folder.configureFirstPeer())
        .with("peer.gossip.bootstrap", second.text())
        .with("hearsay.adminAddress", "off")
        .with("peer.tls.rootcert.file", folder.peer(0).tlsFolder().resolve("ca.crt").toString());
  }

  private static NodeFolder visible(NodeFolder folder) {
    return folder.with("peer.gossip.externalEndpoint", folder.value("peer.gossip.endpoint"));
  }

  private Endpoint endpoint() {
    return Endpoint.parse(folder.value("peer.gossip.endpoint"));
  }

  /** The files and the configuration of the first peer. */
  NodeFolder folder() {
    return folder;
  }

  /** The endpoint of the second peer. */
  Endpoint second() {
    return second;
  }

  /** The endpoint of the peer of Org2. */
  Endpoint other() {
    return other;
  }

  /**
   * The argument of {@code --channel} for a channel with the right anchor peers.
   *
   * @param name of a channel that this was not called with before, or the same block is used
   */
  String channel(String name) {
    return folder.channel(name, folder.firstOrgInChannel(second), otherOrg(other));
  }

  /** The second organization for the configuration of a channel. */
  Organization otherOrg(Endpoint... anchors) {
    return ChannelOrganizations.read(
        folder.secondOrgPeer().mspFolder(), "Org2MSP", List.of(anchors));
  }

  /** Runs the first peer with its present configuration during {@code test}. */
  @SuppressWarnings("try") // the node is only to be closed
  void whileFirstRuns(String channel, GossipMetrics listener, Runnable test) {
    try (NodeProcess _ = StartedNode.of(folder.write("first.yaml"), channel, listener)) {
      test.run();
    }
  }

  /** Starts the second peer of Org1. */
  void startSecond(String channel) {
    running.add(StartedNode.of(secondConfiguration, channel));
  }

  /**
   * Starts the second peer of Org1 with other settings for TLS.
   *
   * @param tls stands in place of {@code enabled: true}
   */
  void startSecond(String channel, String tls) throws IOException {
    String usual = Files.readString(secondConfiguration);
    Files.writeString(secondConfiguration, usual.replace("enabled: true", tls));
    startSecond(channel);
  }

  /** Starts the peer of Org2. */
  void startOther(String channel) {
    running.add(StartedNode.of(otherConfiguration, channel));
  }

  /** Examines the first peer in this channel. */
  Diagnosis examine(String channel) {
    return examine(Clock.systemUTC(), "--channel", channel);
  }

  /** Runs the doctor for the first peer on a machine with this clock. */
  Diagnosis examine(InstantSource clock, String... options) {
    List<String> arguments =
        new ArrayList<>(List.of("--config", folder.write("core.yaml").toString(), "--json", "-"));
    arguments.addAll(List.of(options));
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int exitCode =
        new CommandLine(
                new DoctorCommand(
                    new CoreYamlLauncher(NodeProcess::start), clock, Runtime.version()))
            .setOut(new PrintWriter(out, true))
            .setErr(new PrintWriter(err, true))
            .execute(arguments.toArray(String[]::new));
    return new Diagnosis(exitCode, out.toString(), err.toString());
  }

  /**
   * What the doctor said.
   *
   * @param json the findings for other programs
   * @param text those for people
   */
  record Diagnosis(int exitCode, String json, String text) {

    /** Nothing was found. */
    void assertHealthy() {
      assertThat(mistakes()).as(text).isEmpty();
      assertThat(exitCode).isZero();
    }

    /** One mistake was found, with this evidence. */
    void assertFound(Problem mistake, String evidence) {
      assertThat(mistakes()).as(text).hasSize(1);
      assertFoundOnly(mistake, evidence);
    }

    /** Mistakes of one kind were found, one of them with this evidence. */
    void assertFoundOnly(Problem mistake, String evidence) {
      assertThat(mistakes()).as(text).isNotEmpty().containsOnly(mistake.key());
      assertThat(text).contains(evidence, mistake.consequence(), mistake.remedy());
      assertThat(exitCode).isEqualTo(1);
    }

    List<String> mistakes() {
      try {
        Object findings = Objects.requireNonNull(JSON.std.mapFrom(json).get("findings"));
        return ((List<?>) findings)
            .stream().map(finding -> String.valueOf(((Map<?, ?>) finding).get("mistake"))).toList();
      } catch (IOException e) {
        throw new UncheckedIOException(text, e);
      }
    }
  }

  @Override
  public void close() {
    running.forEach(NodeProcess::close);
  }
}
