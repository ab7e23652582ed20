// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.bootstrap.Cli;
import dev.hearsay.bootstrap.TestPorts;
import dev.hearsay.bootstrap.node.CoreYamlLauncher;
import dev.hearsay.bootstrap.node.NodeFolder;
import dev.hearsay.bootstrap.node.NodeProcess;
import dev.hearsay.bootstrap.node.SampleOrderer;
import dev.hearsay.cli.doctor.TwoOrganizations.Diagnosis;
import dev.hearsay.crypto.block.BlockMaker;
import dev.hearsay.crypto.generate.GeneratedNetwork.Member;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.domain.config.ChannelConfig.Organization;
import dev.hearsay.domain.event.DeliveryEnd;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.grpc.TestOrderer;
import dev.hearsay.ledger.peer.ChannelFile;
import dev.hearsay.testkit.memory.RecordingMetrics;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/**
 * The mistakes that can be made in the configuration of one node. Each is made beside a running
 * peer of either organization, and found.
 */
@Tag("slow")
class DoctorCommandTest {
  @TempDir private static Path temporary;
  private static TwoOrganizations network;
  private static String channel;

  @BeforeAll
  static void startPeers() {
    network = new TwoOrganizations(temporary);
    channel = network.channel("mychannel");
    network.startSecond(channel);
    network.startOther(channel);
  }

  @AfterAll
  static void stopPeers() {
    network.close();
  }

  @BeforeEach
  void configure() {
    network.configureFirst();
  }

  private static NodeFolder configuration() {
    return network.folder();
  }

  private static Diagnosis examineWithoutChannel() {
    return network.examine(Clock.systemUTC());
  }

  private static void assertFound(String channel, Problem problem, String evidence) {
    network.examine(channel).assertFound(problem, evidence);
  }

  private static Diagnosis examineAfter(Duration time) {
    return network.examine(Clock.offset(Clock.systemUTC(), time));
  }

  // ---- healthy networks

  @Test
  void nothingIsFoundWhileTheNodeRunsAndItNoticesNoOtherNodeWithItsIdentity() {
    RecordingMetrics events = new RecordingMetrics();
    network.whileFirstRuns(channel, events, () -> network.examine(channel).assertHealthy());

    assertThat(events.events(GossipEvent.DuplicateIdentity.class)).isEmpty();
  }

  @Test
  void nothingIsFoundBeforeTheNodeRuns() {
    network.examine(channel).assertHealthy();
  }

  @Test
  void nothingIsFoundWithoutChannel() {
    configuration().without("peer.gossip.externalEndpoint");

    examineWithoutChannel().assertHealthy();
  }

  @Test
  void saysWhetherServiceDiscoveryListsTheNode() {
    assertListing("Node, Java or Go SDK can hang or fail", true);

    configuration().with("hearsay.listInServiceDiscovery", "false");
    assertListing("not listed, because hearsay.listInServiceDiscovery is false", false);

    configuration().without("peer.gossip.externalEndpoint");
    assertListing("not listed, because peer.gossip.externalEndpoint is empty", false);
  }

  @ParameterizedTest
  @CsvSource({"orgLeader, true, true", "orgLeader, false, false", "useLeaderElection, true, false"})
  void pointsOutAStaticLeaderThatPushesBlocks(String role, String gossips, boolean isPointedOut) {
    configuration().with("peer.gossip." + role, "true");
    configuration().with("peer.deliveryclient.blockGossipEnabled", gossips);

    Diagnosis diagnosis = examineWithoutChannel();

    diagnosis.assertHealthy();
    assertThat(diagnosis.text().contains("blockGossipEnabled to false"))
        .as(diagnosis.text())
        .isEqualTo(isPointedOut);
  }

  private static void assertListing(String text, boolean isListed) {
    Diagnosis diagnosis = examineWithoutChannel();
    diagnosis.assertHealthy();
    assertThat(diagnosis.text()).contains(text);
    assertThat(diagnosis.json())
        .containsIgnoringWhitespaces("\"listedInServiceDiscovery\":" + isListed);
  }

  // ---- files

  @Test
  void findsAnEndpointThatIsNotInTheCertificate() {
    configuration().with("peer.gossip.externalEndpoint", "peer.elsewhere:7051");

    examineWithoutChannel().assertFound(Problem.ENDPOINT_NOT_IN_CERTIFICATE, "peer.elsewhere:7051");
  }

  @Test
  void emptyExternalEndpointIsNotAProblem() {
    configuration().without("peer.gossip.externalEndpoint");

    network.examine(channel).assertHealthy();
  }

  @Test
  void findsAJoinBlockThatPredatesTheOrganization() {
    try (TestOrderer _ = SampleOrderer.sending(configuration(), "earlier", genesis(), ordered())) {
      String earlier = configuration().channel("earlier", network.otherOrg());

      network.examine(earlier).assertFound(Problem.OTHER_CONFIGURATION, "does not list Org1MSP");
    }
  }

  @Test
  void findsOrganizationsWithoutAnchorPeers() {
    String without =
        configuration()
            .channel("without-anchors", configuration().firstOrgInChannel(), network.otherOrg());

    network.examine(without).assertFound(Problem.ANCHOR_PEERS_MISSING, "Org2MSP");
  }

  @Test
  void findsAnOrganizationWithoutTlsRoots() throws IOException {
    Path root =
        configuration().secondOrgPeer().mspFolder().resolve("tlscacerts/tlsca.org2-cert.pem");
    byte[] content = Files.readAllBytes(root);
    Files.delete(root);
    Organization incomplete = network.otherOrg();
    Files.write(root, content);
    String without =
        configuration()
            .channel(
                "without-roots", configuration().firstOrgInChannel(network.second()), incomplete);

    network.examine(without).assertFound(Problem.TLS_ROOTS_MISSING, "Org2MSP");
  }

  @Test
  void findsThatTheTlsRootOfTheOwnOrganizationIsMissing() {
    configuration().without("peer.tls.rootcert.file");

    examineWithoutChannel().assertFound(Problem.TLS_ROOTS_MISSING, network.second().text());
  }

  @ParameterizedTest
  @ValueSource(ints = {3645, 4000})
  void findsCertificatesThatExpireSoonOrHaveExpired(int days) {
    examineAfter(Duration.ofDays(days))
        .assertFoundOnly(Problem.CERTIFICATE_ENDS, "enrollment certificate");
  }

  @Test
  void findsAClockThatIsSlow() {
    examineAfter(Duration.ofDays(-1))
        .assertFoundOnly(Problem.CLOCK_OFF, "this machine's clock shows");
  }

  @Test
  void findsKeepalivePingsThatPeersDoNotAllow() {
    configuration().with("peer.keepalive.client.interval", "10s");

    examineWithoutChannel().assertFound(Problem.KEEPALIVE_TOO_FREQUENT, "every 10 s");
  }

  @Test
  void findsThatTheChannelAllowsLargerBlocksThanTheNodeAccepts() {
    configuration().with("peer.maxRecvMsgSize", "4194304");
    String channel = configuration().channel("large", configuration().firstOrgInChannel());

    assertFound(channel, Problem.BLOCKS_TOO_LARGE, "blocks of 10 MiB, but the node accepts only 4");
  }

  /** It is no mistake of the node, so scripts that look at the exit code go on. */
  @Test
  void namesTheFaultsOfAnOldJava() {
    StringWriter out = new StringWriter();

    int exitCode =
        new CommandLine(
                new DoctorCommand(
                    new CoreYamlLauncher(NodeProcess::start),
                    Clock.systemUTC(),
                    Runtime.Version.parse("25.0.2")))
            .setOut(new PrintWriter(out, true))
            .execute("--config", configuration().write("core.yaml").toString());

    assertThat(out.toString())
        .contains("no problems found", "update Java: Java 25.0.2 has", "fixed in 25.0.3");
    assertThat(exitCode).isZero();
  }

  // ---- addresses

  @Test
  void findsAClosedPort() {
    String closed = "localhost:" + TestPorts.next();
    configuration().with("peer.gossip.bootstrap", closed);

    Diagnosis diagnosis = examineWithoutChannel();

    diagnosis.assertFound(Problem.PEER_UNREACHABLE, closed);
    assertThat(diagnosis.text()).doesNotContain("MTU");
  }

  @Test
  void blamesNoSettingIfTlsHandshakesTimeOut() throws IOException {
    try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      String address = "127.0.0.1:" + silent.getLocalPort();
      configuration()
          .with("peer.gossip.bootstrap", address)
          .with("peer.gossip.orgLeader", "true")
          .with(
              "peer.deliveryclient.addressOverrides",
              "[{from: 'orderer0.orderer:7050', to: '" + address + "'}]");

      Diagnosis diagnosis = network.examine(channel);

      assertThat(diagnosis.mistakes()).containsExactly("no-gossip-peer", "orderers-unreachable");
      assertThat(List.of(diagnosis.text(), diagnosis.json()))
          .allSatisfy(output ->
              assertThat(output)
                  .containsSubsequence(
                      "bootstrap peer: ", "TLS handshake timed out", "lower the MTU")
                  .containsSubsequence("mychannel: ", "TLS handshake timed out", "lower the MTU")
                  .doesNotContain("peer.tls.enabled", "addressOverrides"));
    }
  }

  @Test
  void findsAnOwnEndpointThatIsClosed() {
    String closed = "localhost:" + TestPorts.next();
    configuration().with("peer.gossip.externalEndpoint", closed);

    network.whileFirstRuns(
        channel,
        event -> {},
        () -> examineWithoutChannel().assertFound(Problem.OWN_ENDPOINT_UNREACHABLE, closed));
  }

  @Test
  void findsAnOwnEndpointThatLeadsToAnotherPeer() {
    configuration().with("peer.gossip.externalEndpoint", network.second().text());

    network.whileFirstRuns(
        channel,
        event -> {},
        () ->
            examineWithoutChannel()
                .assertFound(Problem.OWN_ENDPOINT_UNREACHABLE, network.second().text()));
  }

  @Test
  void findsABootstrapPeerOfAnotherOrganizationOfTheChannel() {
    configuration().with("peer.gossip.bootstrap", network.other().text());

    assertFound(channel, Problem.BOOTSTRAP_PEER_OF_ANOTHER_ORGANIZATION, "belongs to Org2MSP");
  }

  @Test
  void findsABootstrapPeerOfAnUnknownOrganization() {
    configuration().with("peer.gossip.bootstrap", network.other().text());

    examineWithoutChannel()
        .assertFound(Problem.BOOTSTRAP_PEER_OF_ANOTHER_ORGANIZATION, "belongs to Org2MSP");
  }

  @Test
  void findsAnAnchorPeerOfAnotherOrganization() {
    String wrong =
        configuration()
            .channel(
                "wrong-anchor",
                configuration().firstOrgInChannel(network.second()),
                network.otherOrg(network.second()));

    assertFound(wrong, Problem.ANCHOR_PEER_OF_ANOTHER_ORGANIZATION, "as an anchor peer of Org2MSP");
  }

  // ---- orderers

  @Test
  @Tag("smoke")
  void acceptsAnOrdererThatSendsBlocks() {
    configuration().with("peer.gossip.orgLeader", "true");
    try (TestOrderer _ = SampleOrderer.sending(configuration(), genesis(), ordered())) {
      network.examine(channel).assertHealthy();
    }
  }

  @Test
  void acceptsAnOrdererWithoutNewBlocks() {
    configuration().with("peer.gossip.orgLeader", "true");
    try (TestOrderer _ = SampleOrderer.sending(configuration(), genesis())) {
      network.examine(channel).assertHealthy();
    }
  }

  /** The node may lead, or run here and get the blocks of others. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void findsThatTheNodeRejectsWhatOrderersSend(boolean leads) {
    configuration()
        .with("peer.gossip.orgLeader", String.valueOf(leads))
        .with("hearsay.adminAddress", "127.0.0.1:" + TestPorts.next());
    Path peer = Objects.requireNonNull(configuration().peer(0).mspFolder().getParent());
    try (TestOrderer orderer =
        SampleOrderer.sending(configuration(), genesis(), firstBlock("Org1MSP", peer))) {
      assertFoundWhileTheNodeRuns(
          Problem.BLOCKS_REJECTED,
          orderer.address() + ": block 1: its signatures do not satisfy the channel's policy");
    }
  }

  @Test
  void findsThatTheOrderersHaveAnotherLedger() {
    configuration().with("peer.gossip.orgLeader", "true");
    try (TestOrderer _ = SampleOrderer.sending(configuration(), genesis(), genesis())) {
      assertFound(
          channel, Problem.BLOCKS_REJECTED, "block 1: it does not extend the node's ledger");
    }
  }

  private void assertFoundWhileTheNodeRuns(Problem problem, String evidence) {
    network.whileFirstRuns(channel, event -> {}, () -> assertFound(channel, problem, evidence));
  }

  private static Bytes genesis() {
    return ChannelFile.named("--channel", channel, SignatureProvider::hashNamed).block();
  }

  /** The first block after the genesis block. */
  private static Bytes ordered() {
    return firstBlock(
        "OrdererMSP",
        configuration().ordererOrganization().resolve("orderers").resolve("orderer0.orderer"));
  }

  private static Bytes firstBlock(String mspId, Path signer) {
    return BlockMaker.open(
            mspId,
            signer,
            ChannelFile.named("--channel", channel, SignatureProvider::hashNamed).file())
        .next("transaction")
        .serialized();
  }

  @Test
  void findsOrderersThatCannotBeReached() {
    configuration().with("peer.gossip.orgLeader", "true");
    TestOrderer stopped = SampleOrderer.sending(configuration());
    stopped.close();

    assertFound(channel, Problem.ORDERERS_UNREACHABLE, "channel mychannel: " + stopped.address());
  }

  @ParameterizedTest
  @CsvSource({
    "BAD_REQUEST, BAD_REQUEST: this machine's clock",
    "FORBIDDEN, FORBIDDEN: this node may not read",
    "SERVICE_UNAVAILABLE, SERVICE_UNAVAILABLE: the orderer has reached a limit on streams"
  })
  void findsOrderersThatRefuseTheNode(DeliveryEnd status, String evidence) {
    configuration().with("peer.gossip.orgLeader", "true");
    try (TestOrderer _ = SampleOrderer.answering(configuration(), status)) {
      network.examine(channel).assertFound(Problem.ORDERERS_REFUSE, evidence);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"peer.gossip.orgLeader", "peer.gossip.useLeaderElection"})
  void findsOrderersThatSendHeadersButHaveNoBlockStreamLeft(String role) {
    configuration().with(role, "true");
    try (TestOrderer orderer = SampleOrderer.sending(configuration(), genesis(), ordered())) {
      orderer.limitBlockStreams(0);

      assertFound(channel, Problem.ORDERERS_REFUSE, "General.Limits.Concurrency.DeliverService");
    }
  }

  @Test
  void checksForAFreeBlockStreamWithoutDownloadingABlock() {
    configuration().with("peer.gossip.orgLeader", "true");
    try (TestOrderer orderer = SampleOrderer.sending(configuration(), genesis(), ordered())) {
      orderer.limitBlockStreams(1);

      network.examine(channel).assertHealthy();

      assertThat(orderer.sentWholeBlocks()).isZero();
      assertThat(orderer.blockStreams()).isZero();
    }
  }

  @Test
  void acceptsAnOrdererWhoseLastBlockStreamServesTheNode() {
    String admin = "127.0.0.1:" + TestPorts.next();
    configuration().with("peer.gossip.orgLeader", "true").with("hearsay.adminAddress", admin);
    try (TestOrderer orderer = SampleOrderer.sending(configuration(), genesis())) {
      orderer.limitBlockStreams(1);

      network.whileFirstRuns(
          channel,
          event -> {},
          () -> {
            await().until(() -> orderer.blockStreams() == 1);
            await()
                .until(() -> Cli.run("channels", "--admin", admin).text().contains("receives its"));
            network.examine(channel).assertHealthy();
          });
    }
  }

  @Test
  void findsThatNobodyFetchesBlocks() {
    configuration().with("hearsay.adminAddress", "127.0.0.1:" + TestPorts.next());
    try (TestOrderer _ = SampleOrderer.sending(configuration(), genesis(), ordered())) {
      assertFoundWhileTheNodeRuns(Problem.NOBODY_FETCHES_BLOCKS, "the orderers have block 1");
    }
  }

  // ---- proxies

  /**
   * The proxy has the certificate of the examined node, of the peer behind it, or of another
   * organization's peer.
   */
  @ParameterizedTest
  @CsvSource({"0, true", "1, false", "1, true", "2, true", "2, false"})
  void findsAProxyThatTerminatesTls(int peer, boolean presents) throws IOException {
    Member member = peer < 2 ? configuration().peer(peer) : configuration().secondOrgPeer();
    Path root = configuration().peer(1).tlsFolder().resolve("ca.crt");
    try (TlsProxy proxy = new TlsProxy(member, root, network.second(), presents)) {
      configuration().with("peer.gossip.bootstrap", proxy.endpoint().text());

      examineWithoutChannel().assertFound(Problem.TLS_ENDED_BY_PROXY, proxy.endpoint().text());
    }
  }
}
