// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.howto;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.hearsay.application.base.Closer;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.bootstrap.TestPorts;
import dev.hearsay.bootstrap.embed.EmbeddedNode;
import dev.hearsay.bootstrap.embed.NodeBuilder;
import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.provider.TlsCredentials;
import dev.hearsay.fixtures.LogCapture;
import dev.hearsay.fixtures.SampleNetwork;
import dev.hearsay.pki.DraftCertificate;
import dev.hearsay.pki.KeyType;
import dev.hearsay.socket.StreamComm;
import dev.hearsay.socket.StreamSettings;
import dev.hearsay.socket.TcpTransport;
import dev.hearsay.wire.ProtobufCodec;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The requirements in {@code certificates.md}: a violation is explained, and a CA change is quiet.
 */
@Tag("slow")
final class RefusedCertificatesTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  @SuppressWarnings("TimeInStaticInitializer") // TLS uses the real clock; the margins are days.
  private static final Instant NOW = Instant.now();

  private static final DraftCertificate ROOT = DraftCertificate.root("root", NOW);
  private static final DraftCertificate ISSUER = ROOT.intermediate("issuer");
  private static final DraftCertificate GOOD = ISSUER.leaf("good");
  private static final DraftCertificate OTHER_ROOT = DraftCertificate.root("other", NOW);

  @TempDir private Path directory;
  @AutoClose private final Closer closer = new Closer();
  private final LogCapture log = closer.register(new LogCapture("hearsay.node"));

  /**
   * A node whose bundle has all the CAs, but whose files a node with {@link #GOOD} may refuse.
   *
   * @param warning a pattern for the certificate, the cause and the remedy
   * @param isHarmlessInAClient whether the nodes meet if the faulty one dials
   */
  record Violation(
      String org, DraftCertificate leaf, String warning, boolean isHarmlessInAClient) {}

  static Stream<Arguments> violations() {
    String unknownCa = "odd'.*not (signed|issued) by .*CA.*; if it is one of your";
    return Stream.of(
            new Violation("shop", OTHER_ROOT.leaf("odd"), unknownCa, false),
            new Violation("shop", ROOT.intermediate("second").leaf("odd"), unknownCa, false),
            new Violation(
                "shop",
                OTHER_ROOT.leaf("x\nWARN " + "y".repeat(50)),
                "'x\\?WARN y+.*; if it is one of your",
                false),
            new Violation(
                "bank", ISSUER.leaf("odd"), "is not trusted; .*same organization name", false),
            new Violation("shop", GOOD, "this node's identity; give each node its own", false),
            new Violation(
                "shop",
                ISSUER.leaf("odd").host("elsewhere"),
                "odd'.*matching localhost.*; reissue",
                true),
            new Violation(
                "shop", ISSUER.leaf("odd").days(1, 80), "odd' is not valid until .*; renew", true),
            new Violation(
                "shop",
                ISSUER.renewed(-50, -1).leaf("odd"),
                "odd'.*issuer' expired at .*; renew",
                true))
        .flatMap(each -> Stream.of(Arguments.of(each, true), Arguments.of(each, false)));
  }

  @ParameterizedTest
  @MethodSource("violations")
  void violationIsExplained(Violation violation, boolean faultyNodeDials) {
    NodeBuilder good = node("shop", GOOD, ROOT);
    NodeBuilder faulty = node(violation.org(), violation.leaf(), ROOT, ISSUER, OTHER_ROOT);

    EmbeddedNode dialer = faultyNodeDials ? connect(faulty, good) : connect(good, faulty);

    if (faultyNodeDials && violation.isHarmlessInAClient()) {
      awaitPeers(dialer, 1);
    } else {
      awaitWarning(violation.warning());
      assertThat(dialer.service().peers()).isEmpty();
    }
  }

  /** Only a transport that verifies its clients needs {@code clientAuth}. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void grpcNeedsNeitherClientAuthNorDigitalSignature(boolean faultyNodeDials) {
    var odd =
        ISSUER
            .leaf("odd")
            .onlyFor(KeyPurposeId.id_kp_serverAuth)
            .with(Extension.keyUsage, new KeyUsage(KeyUsage.keyAgreement));
    NodeBuilder good = node("shop", GOOD, ROOT);
    NodeBuilder faulty = node("shop", odd, ROOT);

    awaitPeers(faultyNodeDials ? connect(faulty, good) : connect(good, faulty), 1);
  }

  @Test
  void missingClientAuthIsExplainedOverTcp() {
    connect(overTcp(ISSUER.leaf("odd").onlyFor(KeyPurposeId.id_kp_serverAuth)), overTcp(GOOD));

    awaitWarning("odd'.*not valid for TLS clients; reissue");
  }

  @Test
  void missingServerAuthIsRefusedAtStartup() {
    assertThatThrownBy(
            node("shop", ISSUER.leaf("odd").onlyFor(KeyPurposeId.id_kp_clientAuth), ROOT)::start)
        .hasMessageContainingAll(
            "'odd'", "without server authentication", "use a TLS server certificate");
  }

  @Test
  void rsaIdentityInAChannelIsExplained() {
    SampleNetwork network = new SampleNetwork(directory.resolve("network"));
    NodeBuilder rsa = node("Org1MSP", ISSUER.leaf("odd").keys(KeyType.RSA.newPair()), ROOT);

    closer.register(rsa.channel(network.genesis("mychannel", network.firstOrgInChannel())).start());

    awaitWarning("refuses this node's certificate: the key of 'odd'.* not supported.*; use an EC");
  }

  @Test
  void memberThatReturnsWithABadCertificateIsExplained() {
    EmbeddedNode good = closer.register(node("shop", GOOD, ROOT).start());
    String address = "localhost:" + TestPorts.next();
    try (var _ =
        node("shop", ISSUER.leaf("before"), ROOT)
            .endpoint(address)
            .bootstrap(good.endpoint())
            .start()) {
      awaitPeers(good, 1);
    }
    awaitPeers(good, 0);

    closer.register(
        node("shop", ISSUER.leaf("odd").host("elsewhere"), ROOT).endpoint(address).start());

    awaitWarning("odd'.*matching localhost.*; reissue");
  }

  @Test
  void networkStaysWholeWhileItsCaIsReplaced() {
    var next = OTHER_ROOT.intermediate("next");
    List<DraftCertificate> before = Stream.of("a", "b", "c").map(ISSUER::leaf).toList();
    List<DraftCertificate> after = Stream.of("a", "b", "c").map(next::leaf).toList();
    List<EmbeddedNode> nodes = new ArrayList<>();

    deploy(nodes, before, ROOT);
    deploy(nodes, before, ROOT, ISSUER, OTHER_ROOT, next);
    deploy(nodes, after, ROOT, ISSUER, OTHER_ROOT, next);
    assertThat(certificateWarnings()).isEmpty();

    deploy(nodes, after, OTHER_ROOT, next);
    // Nodes that still have the old bundle may relay the retired identities.
    assertThat(certificateWarnings()).allMatch(line -> line.contains("its issuer is 'issuer'"));
  }

  private List<String> certificateWarnings() {
    return log.lines().stream()
        .filter(line -> line.matches("(WARN|ERROR).*(certificate|identity|too many links).*"))
        .toList();
  }

  /** Replaces one node at a time, and waits until each node lists exactly the others. */
  private void deploy(
      List<EmbeddedNode> nodes, List<DraftCertificate> leaves, DraftCertificate... bundle) {
    for (DraftCertificate leaf : leaves) {
      NodeBuilder next = node("shop", leaf, bundle).endpoint("localhost:" + TestPorts.next());
      if (nodes.size() == leaves.size()) {
        next.endpoint(nodes.getFirst().endpoint());
        nodes.removeFirst().close();
      }
      nodes.forEach(other -> next.bootstrap(other.endpoint()));
      nodes.add(closer.register(next.start()));
      await()
          .atMost(TIMEOUT)
          .until(() -> nodes.stream().map(RefusedCertificatesTest::group).distinct().count() == 1);
    }
  }

  private static Set<PkiId> group(EmbeddedNode node) {
    return Stream.concat(
            Stream.of(node.service().selfMembershipInfo()), node.service().peers().stream())
        .map(NetworkMember::pkiId)
        .collect(Collectors.toSet());
  }

  private NodeBuilder node(String org, DraftCertificate leaf, DraftCertificate... bundle) {
    return EmbeddedNode.pem(
            org, write(leaf.chain()), leaf.writeKey(directory), write(List.of(bundle)))
        .settings(NodeSettings.defaults().faster(5))
        .endpoint("localhost:0");
  }

  private NodeBuilder overTcp(DraftCertificate leaf) {
    int port = TestPorts.next();
    Path chain = write(leaf.chain());
    Path key = leaf.writeKey(directory);
    var tls = new TlsCredentials(chain, key, chain, key, List.of(write(List.of(ROOT))));
    var comm =
        new StreamComm(
            new TcpTransport(),
            "127.0.0.1",
            port,
            tls,
            new ProtobufCodec(),
            StreamSettings.defaults());
    return node("shop", leaf, ROOT).endpoint("localhost:" + port).transport(comm, comm);
  }

  private Path write(List<DraftCertificate> certificates) {
    return DraftCertificate.write(directory, certificates);
  }

  private EmbeddedNode connect(NodeBuilder dialer, NodeBuilder acceptor) {
    return closer.register(dialer.bootstrap(closer.register(acceptor.start()).endpoint()).start());
  }

  private static void awaitPeers(EmbeddedNode node, int count) {
    await().atMost(TIMEOUT).until(() -> node.service().peers().size() == count);
  }

  private void awaitWarning(String pattern) {
    await()
        .atMost(TIMEOUT)
        .untilAsserted(() ->
            assertThat(log.lines()).anyMatch(line -> line.matches("WARN .*" + pattern + ".*")));
  }
}
