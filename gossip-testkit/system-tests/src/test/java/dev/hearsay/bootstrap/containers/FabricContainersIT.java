// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.containers;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.hearsay.bootstrap.embed.EmbeddedNode;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.testkit.containers.FabricOrdererContainer;
import dev.hearsay.testkit.containers.FabricPeerContainer;
import dev.hearsay.testkit.containers.HearsayNetwork;
import dev.hearsay.testkit.containers.NodeContainer;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.TlsChannelCredentials;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.hyperledger.fabric.client.Gateway;
import org.hyperledger.fabric.client.GatewayRuntimeException;
import org.hyperledger.fabric.client.identity.Identities;
import org.hyperledger.fabric.client.identity.Signers;
import org.hyperledger.fabric.client.identity.X509Identity;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;

/** A network with containers of Hyperledger Fabric, as the manual shows it. */
@WithEngine(
    images = {
      "hyperledger/fabric-orderer:3.1.6",
      "hyperledger/fabric-peer:3.1.6",
      "hyperledger/fabric-peer:2.5.17"
    })
@Timeout(900)
@Testcontainers
@Tag("slow")
final class FabricContainersIT {
  private static final Duration AMPLE = Duration.ofMinutes(2);

  static FabricPeerContainer peer = new FabricPeerContainer("hyperledger/fabric-peer:3.1.6");

  @Container
  static HearsayNetwork network =
      new HearsayNetwork()
          .withOrderer(new FabricOrdererContainer("hyperledger/fabric-orderer:3.1.6"))
          .withPeer("Org1MSP", peer)
          .withPeer("Org2MSP", new FabricPeerContainer("hyperledger/fabric-peer:2.5.17"))
          .withOrganization("Org1MSP", 1)
          .withOrganization("Org2MSP", 1);

  @Test
  void allNodesGetEachBlock() throws IOException {
    network.publish(3);
    network.awaitBlocks();
    network.awaitMembership();

    assertThat(peer.height("mychannel")).isGreaterThan(3);
    assertThat(network.node("peer1.org1").blocks()).startsWith(1L, 2L, 3L);
    assertThat(network.node("peer1.org2").blocks()).startsWith(1L, 2L, 3L);
  }

  @Test
  void mistypedMetricOrChannelFails() {
    assertThatThrownBy(() -> peer.height("mychanel")).hasMessageContaining("has no channel");
    assertThatThrownBy(() -> peer.metric("ledger_blockchain_height"))
        .hasMessageContaining("[ledger_blockchain_height{channel=\"mychannel\"}]");
  }

  @Test
  void otherMemberLeadsAfterTheLeaderIsKilled() {
    Map<String, NodeContainer<?>> members =
        Map.of("peer0.org1", peer, "peer1.org1", network.node("peer1.org1"));
    String elected = "gossip_leader_election_leader{channel=\"mychannel\"}";
    String first = network.leader("Org1MSP");
    try {
      requireNonNull(members.get(first)).kill();

      String next = network.leader("Org1MSP");

      assertThat(next).isNotEqualTo(first);
      NodeContainer<?> successor = requireNonNull(members.get(next));
      await().atMost(AMPLE).until(() -> successor.metric(elected) == 1);
    } finally {
      network.recover();
    }
  }

  @Test
  void leaderFailsImmediatelyIfOnlyAnEmbeddedMemberIsLeft() {
    try (EmbeddedNode app = network.newMember("Org2MSP").start()) {
      network.isolate("peer0.org2", "peer1.org2");

      assertThatThrownBy(() -> network.leader("Org2MSP"))
          .isInstanceOf(IllegalStateException.class)
          .hasMessageContaining("cannot ask your application");

      network.heal();
      network.isolate(app.endpoint());
      assertThat(network.leader("Org2MSP")).isIn("peer0.org2", "peer1.org2");
    } finally {
      network.recover();
    }
  }

  @Test
  void killedPeerCatchesUpAndItsClientReconnects() throws Exception {
    try (Client client = Client.of(peer)) {
      client.readGenesisBlock(AMPLE);
      long before = peer.height("mychannel");
      peer.kill();
      network.publish(2);

      assertThatThrownBy(() -> client.readGenesisBlock(AMPLE))
          .isInstanceOf(GatewayRuntimeException.class)
          .hasMessageContaining("UNAVAILABLE");
      network.recover();

      assertThat(peer.height("mychannel")).isGreaterThanOrEqualTo(before + 2);
      await().atMost(AMPLE).ignoreExceptions().untilAsserted(() -> client.readGenesisBlock(AMPLE));
    }
  }

  @Test
  void isolatedPeerDoesNotAnswerItsClient() throws Exception {
    try (Client client = Client.of(peer)) {
      client.readGenesisBlock(AMPLE);

      network.isolate(peer.getAddress());
      assertThatThrownBy(() -> client.readGenesisBlock(Duration.ofSeconds(1)))
          .hasMessageContaining("DEADLINE_EXCEEDED");

      network.heal();
      client.readGenesisBlock(AMPLE);
    } finally {
      network.heal();
    }
  }

  @Test
  void slowPeerMissesItsClientsDeadline() throws Exception {
    try (Client client = Client.of(peer)) {
      client.readGenesisBlock(AMPLE);

      network.slow(Duration.ofMillis(600), 0, peer.getNodeName());

      assertThatThrownBy(() -> client.readGenesisBlock(Duration.ofSeconds(1)))
          .hasMessageContaining("DEADLINE_EXCEEDED");
      client.readGenesisBlock(AMPLE);
    } finally {
      network.heal();
    }
  }

  @Test
  void clientIdentityIsNotAnAdministrator() throws Exception {
    var certificate = Identities.readX509Certificate(Files.readString(peer.getClientCertificate()));

    assertThat(certificate.getSubjectX500Principal().getName()).contains("OU=client");
  }

  /** A client application that connects as the manual shows. */
  private record Client(ManagedChannel connection, Gateway gateway) implements AutoCloseable {
    static Client of(FabricPeerContainer peer) throws IOException, GeneralSecurityException {
      var tls = TlsChannelCredentials.newBuilder().trustManager(peer.getTlsAuthority().toFile());
      var connection = Grpc.newChannelBuilder(peer.getAddress(), tls.build()).build();
      var certificate =
          Identities.readX509Certificate(Files.readString(peer.getClientCertificate()));
      var key = Identities.readPrivateKey(Files.readString(peer.getClientKey()));
      var gateway =
          Gateway.newInstance()
              .identity(new X509Identity(peer.getMspId(), certificate))
              .signer(Signers.newPrivateKeySigner(key))
              .connection(connection)
              .connect();
      return new Client(connection, gateway);
    }

    void readGenesisBlock(Duration deadline) {
      var request = gateway.getNetwork("mychannel").newBlockEventsRequest().startBlock(0).build();
      try (var blocks = request.getEvents(call -> call.withDeadlineAfter(deadline))) {
        assertThat(blocks.next().getHeader().getNumber()).isZero();
      }
    }

    @Override
    public void close() {
      connection.shutdownNow();
    }
  }

  @Test
  void applicationFetchesFromTheOrderer() {
    List<Bytes> payloads = new CopyOnWriteArrayList<>();
    try (EmbeddedNode app =
        network
            .newMember("Org2MSP")
            .channel(network.getGenesisBlock(), block -> payloads.addAll(block.payloads()))
            .fetchFromOrderers()
            .start()) {
      network.isolate(app.endpoint(), "orderer0.orderer");
      network.publish("ordered");

      await().atMost(Duration.ofMinutes(2)).until(() -> payloads.contains(Bytes.utf8("ordered")));
    } finally {
      network.heal();
    }
  }

  @Test
  void clientsOfThisProcessReachTheOrderer() throws IOException, GeneralSecurityException {
    Endpoint orderer = Endpoint.parse(network.getOrdererAddress());
    try (SSLSocket socket =
        (SSLSocket) trusting().getSocketFactory().createSocket(orderer.host(), orderer.port())) {
      SSLParameters parameters = socket.getSSLParameters();
      parameters.setEndpointIdentificationAlgorithm("HTTPS");
      parameters.setApplicationProtocols(new String[] {"h2"});
      socket.setSSLParameters(parameters);

      assertThat(socket.getSession().getPeerPrincipal().getName()).contains("orderer0.orderer");
    }
  }

  private static SSLContext trusting() throws IOException, GeneralSecurityException {
    KeyStore roots = KeyStore.getInstance(KeyStore.getDefaultType());
    roots.load(null, null);
    try (InputStream pem = Files.newInputStream(network.getOrdererTlsAuthority())) {
      roots.setCertificateEntry(
          "orderer", CertificateFactory.getInstance("X.509").generateCertificate(pem));
    }
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(roots);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, trust.getTrustManagers(), null);
    return context;
  }
}
