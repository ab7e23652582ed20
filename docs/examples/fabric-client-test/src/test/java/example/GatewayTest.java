// SPDX-License-Identifier: Apache-2.0

package example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.testkit.containers.FabricOrdererContainer;
import dev.hearsay.testkit.containers.FabricPeerContainer;
import dev.hearsay.testkit.containers.HearsayNetwork;
import io.grpc.Grpc;
import io.grpc.TlsChannelCredentials;
import java.nio.file.Files;
import org.hyperledger.fabric.client.Gateway;
import org.hyperledger.fabric.client.identity.Identities;
import org.hyperledger.fabric.client.identity.Signers;
import org.hyperledger.fabric.client.identity.X509Identity;
import org.junit.jupiter.api.Test;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;

@Testcontainers
class GatewayTest {
  static FabricPeerContainer peer = new FabricPeerContainer("hyperledger/fabric-peer:3.1.6");

  @Container
  static HearsayNetwork network =
      new HearsayNetwork()
          .withOrderer(new FabricOrdererContainer("hyperledger/fabric-orderer:3.1.6"))
          .withPeer("Org1MSP", peer);

  @Test
  void clientReceivesBlocks() throws Exception {
    var tls = TlsChannelCredentials.newBuilder().trustManager(peer.getTlsAuthority().toFile());
    var connection = Grpc.newChannelBuilder(peer.getAddress(), tls.build()).build();
    var certificate = Identities.readX509Certificate(Files.readString(peer.getClientCertificate()));
    var key = Identities.readPrivateKey(Files.readString(peer.getClientKey()));
    var gateway =
        Gateway.newInstance()
            .identity(new X509Identity(peer.getMspId(), certificate))
            .signer(Signers.newPrivateKeySigner(key))
            .connection(connection)
            .connect();

    var request = gateway.getNetwork("mychannel").newBlockEventsRequest().startBlock(1).build();
    try (var blocks = request.getEvents()) {
      network.publish("hello");
      assertEquals(1, blocks.next().getHeader().getNumber());
    } finally {
      connection.shutdownNow();
    }
  }
}
