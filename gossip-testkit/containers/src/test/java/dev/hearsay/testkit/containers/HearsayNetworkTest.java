// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.crypto.algorithm.Sm2;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.Network;

/** Mistakes that are found without a container engine. */
final class HearsayNetworkTest {
  private final HearsayNetwork network = new HearsayNetwork("hearsay:any");

  @Test
  void networkThatDoesNotRunSaysHowItIsStarted() {
    network.withOrganization("Org1MSP", 1).stop();

    assertThatThrownBy(network::awaitMembership)
        .isInstanceOf(IllegalStateException.class)
        .hasMessageStartingWith("the network is not running: call start()");
  }

  @Test
  void channelCannotStartWithALaterOrganization() {
    assertThatThrownBy(network.withLaterOrganization("Org2MSP")::start)
        .hasMessageContaining("after addOrganization");
    network.withOrganization("Org1MSP", 1).withOrganization("Org2MSP", 1);

    assertThatThrownBy(network::start).hasMessageContaining("after addOrganization");
  }

  @Test
  void dockerNetworkCannotChangeOnceItHasBeenReturned() {
    Network own = network.getNetwork();

    assertThatThrownBy(() -> network.withNetwork(Network.newNetwork()))
        .hasMessageContaining("before getNetwork()");
    assertThat(network.getNetwork()).isSameAs(own);
  }

  @Test
  void dockerNetworkOfAPeerIsTheDefault() {
    Network backend = Network.newNetwork();

    network.withPeer("Org1MSP", new GenericContainer<>("application:any").withNetwork(backend));

    assertThat(network.getNetwork()).isSameAs(backend);
  }

  @Test
  void pluginForAnUnknownNodeOrAFabricPeerIsRefused() {
    network.withPeer("Org1MSP", new FabricPeerContainer("fabric-peer:any"));
    HearsayNetwork other = new HearsayNetwork("hearsay:any").withOrganization("Org1MSP", 1);

    assertThatThrownBy(network.withPlugin(Sm2.class, "peer0.org1")::start)
        .hasMessageContaining("peer0.org1 is not the name of a Hearsay node");
    assertThatThrownBy(other.withPlugin(Sm2.class, "peer0.org2")::start)
        .hasMessageContaining("there is no node peer0.org2");
  }

  @Test
  void networkNeedsAnOrganization() {
    assertThatThrownBy(network::start).hasMessageStartingWith("the network has no organization");
  }

  @Test
  void impossibleValuesAreRefusedAtOnce() {
    assertThatThrownBy(() -> network.withOrganization("Org1MSP", -1))
        .hasMessageContaining("has -1 nodes");
    assertThatThrownBy(() -> network.withOrganization("Org 1", 0))
        .hasMessageContaining("is not a valid organization name");
    assertThatThrownBy(() -> network.withChannelName("../My"))
        .hasMessageContaining("is not a valid channel name");
    assertThatThrownBy(() -> network.withAliveInterval(Duration.ZERO))
        .hasMessageContaining("must be positive");
  }

  @Test
  void peerHasNoAddressBeforeItsNetworkStarts() {
    assertThatThrownBy(new FabricPeerContainer("fabric-peer:any")::getAddress)
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("start the network");
  }

  /** The official Fabric 2.5 images have a sample MSP in the default directory. */
  @Test
  void ordererDoesNotUseTheDefaultMspDirectory() {
    assertThat(new FabricOrdererContainer("fabric-orderer:any").getEnvMap())
        .containsEntry("ORDERER_GENERAL_LOCALMSPDIR", "/etc/hyperledger/fabric/member/msp");
  }

  @Test
  void containersOfFabricNeedANetwork() {
    assertThatThrownBy(new FabricPeerContainer("fabric-peer:any")::start)
        .hasMessageContaining("HearsayNetwork.withPeer");
    assertThatThrownBy(new FabricOrdererContainer("fabric-orderer:any")::start)
        .hasMessageContaining("HearsayNetwork.withOrderer");
  }
}
