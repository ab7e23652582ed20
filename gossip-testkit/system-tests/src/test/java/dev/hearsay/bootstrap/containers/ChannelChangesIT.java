// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.testkit.containers.ApplicationContainer;
import dev.hearsay.testkit.containers.FabricOrdererContainer;
import dev.hearsay.testkit.containers.HearsayContainer;
import dev.hearsay.testkit.containers.HearsayNetwork;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Configuration updates in a running network. */
@WithEngine
@Timeout(900)
@Tag("nightly")
final class ChannelChangesIT {
  private static final String ORDERER = "hyperledger/fabric-orderer:3.1.6";

  @AutoClose
  private final HearsayNetwork network =
      new HearsayNetwork()
          .withOrganization("Org1MSP", 2)
          .withOrganization("Org2MSP", 1)
          .withLaterOrganization("Org3MSP");

  /** Makes each change, and ends with block 5. */
  private void changeTheChannel() throws IOException {
    network.awaitMembership();
    network.revoke("peer0.org1");
    network.addOrganization("Org3MSP");
    HearsayContainer added = network.newNode("Org3MSP");
    added.start();
    network.awaitMembership();
    network.publish("block 3");
    network.removeOrganization("Org2MSP");
    network.awaitBlocks();
    network.awaitMembership();
    network.publish("block 5");
    network.awaitBlocks();

    assertThat(network.leader("Org1MSP")).isEqualTo("peer1.org1");
    assertThat(added.blocks()).contains(3L, 4L, 5L);
    assertThat(network.node("peer0.org1").blocks()).doesNotContain(3L);
    assertThat(network.node("peer0.org2").blocks()).doesNotContain(5L);
  }

  @Test
  void withoutAnOrderer() throws IOException {
    network.start();
    assertThat(network.getJoinBlock("Org3MSP")).isEqualTo(network.getGenesisBlock());

    changeTheChannel();

    assertThat(network.getJoinBlock("Org3MSP")).isNotEqualTo(network.getGenesisBlock());
    assertThatIllegalStateException().isThrownBy(() -> network.addOrganization("Org2MSP"));
    assertThatIllegalArgumentException().isThrownBy(() -> network.addOrganization("Org1MSP"));
    assertThatIllegalArgumentException().isThrownBy(() -> network.removeOrganization("Org4MSP"));
    assertThatIllegalArgumentException().isThrownBy(() -> network.revoke("orderer0.orderer"));
    String revoked = network.newNode("Org1MSP").getNodeName();
    network.revoke(revoked);
    assertThat(Stream.generate(() -> network.newNode("Org1MSP").getNodeName()).limit(9))
        .doesNotContain(revoked);
  }

  @Nested
  @WithEngine(images = ORDERER)
  final class WithAFabricOrderer {
    @Test
    void ordererAppliesEachUpdate() throws IOException {
      FabricOrdererContainer orderer = new FabricOrdererContainer(ORDERER);
      network.withOrderer(orderer).start();
      orderer.kill();
      assertThatThrownBy(() -> network.removeOrganization("Org2MSP"))
          .isInstanceOf(UncheckedIOException.class);
      orderer.restart();

      changeTheChannel();

      network.addOrganization("Org2MSP");
      network.publish("block 7");
      network.recover();
      assertThat(network.node("peer0.org2").height("mychannel")).isEqualTo(8);

      assertThatIllegalStateException()
          .isThrownBy(
              () -> network.newMember("Org1MSP", new ApplicationContainer(Writer.class).asWriter()))
          .withMessageContaining("omit asWriter or withOrderer");
    }
  }
}
