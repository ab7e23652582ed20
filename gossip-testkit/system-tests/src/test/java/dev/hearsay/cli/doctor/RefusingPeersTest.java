// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.bootstrap.node.NodeFolder;
import dev.hearsay.bootstrap.node.NodeProcess;
import dev.hearsay.bootstrap.node.RenewedFiles;
import dev.hearsay.bootstrap.node.SampleOrderer;
import dev.hearsay.bootstrap.node.StartedNode;
import dev.hearsay.cli.doctor.TwoOrganizations.Diagnosis;
import dev.hearsay.grpc.TestOrderer;
import dev.hearsay.pki.TestAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The mistakes because of which a peer and the node refuse each other. */
@Tag("slow")
class RefusingPeersTest {
  @TempDir private Path temporary;
  private TwoOrganizations network;

  @BeforeEach
  void generateKeys() {
    network = new TwoOrganizations(temporary);
  }

  @AfterEach
  void stopPeers() {
    network.close();
  }

  private Diagnosis examine() {
    return network.examine(Clock.systemUTC());
  }

  private String ownChannel() {
    return network.folder().channel("own", network.folder().firstOrgInChannel());
  }

  @Test
  void findsAClientCertificateThatAPeerDoesNotKnow() throws IOException {
    network.startSecond(ownChannel(), "enabled: true, clientAuthRequired: true");
    Path tls = network.folder().secondOrgPeer().tlsFolder();
    network
        .folder()
        .with("peer.tls.clientCert.file", tls.resolve("server.crt").toString())
        .with("peer.tls.clientKey.file", tls.resolve("server.key").toString());

    examine().assertFound(Problem.CLIENT_CERTIFICATE_REFUSED, network.second().text());
  }

  @ParameterizedTest
  @ValueSource(strings = {"tcp", "websocket"})
  void contactsPeersThroughTheConfiguredTransport(String transport) {
    NodeFolder folder =
        network
            .folder()
            .with("hearsay.transport", transport)
            .without("peer.gossip.externalEndpoint");
    Path second = folder.configureSecondPeer().write("second.yaml");
    String address = folder.value("peer.gossip.endpoint");
    folder.configureFirstPeer().with("peer.gossip.bootstrap", address);
    network.examine(Clock.systemUTC()).assertFound(Problem.PEER_UNREACHABLE, address);

    try (NodeProcess _ = StartedNode.of(second, ownChannel())) {
      network.examine(Clock.systemUTC()).assertHealthy();

      Path otherTls = folder.secondOrgPeer().tlsFolder();
      folder.with("peer.tls.rootcert.file", otherTls.resolve("ca.crt").toString());
      network.examine(Clock.systemUTC()).assertFound(Problem.TLS_ROOTS_MISSING, address);
    }
  }

  @Test
  void acceptsAPeerThatDemandsAClientCertificate() throws IOException {
    network.startSecond(ownChannel(), "enabled: true, clientAuthRequired: true");

    network.examine(Clock.systemUTC()).assertHealthy();
  }

  /** Authorities of the web issue only such. */
  @Test
  void findsACertificateForServersOnlyWhereAPeerDemandsOneForClients() throws IOException {
    network.startSecond(ownChannel(), "enabled: true, clientAuthRequired: true");
    renewFirst(KeyPurposeId.id_kp_serverAuth);

    examine().assertFound(Problem.CERTIFICATE_PURPOSE, network.second() + " rejects");
  }

  @Test
  void findsACertificateForServersOnlyWhereAnOrdererDemandsOneForClients() {
    String channel = ownChannel();
    network.startSecond(channel);
    renewFirst(KeyPurposeId.id_kp_serverAuth);
    network.folder().with("peer.gossip.orgLeader", "true");

    try (TestOrderer orderer = SampleOrderer.requiringCertificates(network.folder())) {
      network.examine(channel).assertFound(Problem.CERTIFICATE_PURPOSE, orderer.address());
    }
  }

  @Test
  void acceptsACertificateForServersOnlyWhereNobodyDemandsOneForClients() {
    network.startSecond(ownChannel());
    renewFirst(KeyPurposeId.id_kp_serverAuth);

    network.examine(Clock.systemUTC()).assertHealthy();
  }

  @Test
  void findsACertificateForClientsOnly() {
    String channel = ownChannel();
    network.startSecond(channel);
    renewFirst(KeyPurposeId.id_kp_clientAuth);

    network
        .examine(channel)
        .assertFound(Problem.CERTIFICATE_PURPOSE, "not valid for server authentication");
  }

  @Test
  void findsAPeerWhoseCertificateIsForClientsOnly() {
    NodeFolder folder = network.folder();
    RenewedFiles.renewTls(folder.peer(1), folder.firstOrg(), KeyPurposeId.id_kp_clientAuth);
    network.startSecond(ownChannel());

    examine()
        .assertFound(
            Problem.CERTIFICATE_PURPOSE,
            "of " + network.second() + " is not valid for server authentication");
  }

  @Test
  void findsAPeerWhoseIntermediateCaHasExpired() throws IOException {
    TestAuthority root = new TestAuthority(temporary, "root");
    TestAuthority intermediate = root.intermediate("intermediate");
    TestAuthority.Issued server = intermediate.issue("peer", "localhost");
    Path tls = network.folder().peer(1).tlsFolder();
    Files.writeString(tls.resolve("server.key"), Files.readString(server.key()));
    Files.writeString(
        tls.resolve("server.crt"),
        Files.readString(server.certificate()) + root.expiredCertificateOf(intermediate));
    network.startSecond(ownChannel());
    network.folder().with("peer.tls.rootcert.file", root.root().toString());

    examine().assertFound(Problem.CERTIFICATE_ENDS, "'intermediate' expired at");
  }

  private void renewFirst(KeyPurposeId purpose) {
    NodeFolder folder = network.folder();
    RenewedFiles.renewTls(folder.peer(0), folder.firstOrg(), purpose);
  }

  @Test
  void findsAPeerWithoutTls() throws IOException {
    network.startSecond(ownChannel(), "enabled: false");

    network.examine(Clock.systemUTC()).assertFound(Problem.NO_GOSSIP_PEER, "does not use TLS");
  }

  @Test
  void findsAPeerWithTlsForANodeWithout() {
    network.startSecond(ownChannel());
    network.folder().with("peer.tls.enabled", "false");

    var diagnosis = network.examine(Clock.systemUTC());

    assertThat(diagnosis.mistakes()).containsExactly(Problem.NO_GOSSIP_PEER.key());
    assertThat(diagnosis.text())
        .contains(network.second().text(), "may use TLS", "Set `peer.tls.enabled` to `true`");
  }

  @Test
  void findsAPeerWhoseChannelLacksTheOrganizationOfTheNode() {
    network.startOther(network.folder().channel("theirs", network.otherOrg()));
    network.startSecond(ownChannel());

    network
        .examine(network.channel("mychannel"))
        .assertFound(Problem.OTHER_CONFIGURATION, network.other() + " of Org2MSP rejects");
  }

  @Test
  void findsAChannelOfANetworkWithOtherKeys() throws IOException {
    network.startSecond(ownChannel());
    NodeFolder earlier = new NodeFolder(Files.createDirectory(temporary.resolve("earlier")));
    String channel = earlier.channel("mychannel", earlier.firstOrgInChannel());

    network
        .examine(channel)
        .assertFound(Problem.OTHER_CONFIGURATION, "does not accept this node's certificate");
  }
}
