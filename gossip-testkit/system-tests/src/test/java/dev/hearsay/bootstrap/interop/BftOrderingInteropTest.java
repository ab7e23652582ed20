// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.InvalidProtocolBufferException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/** Nodes and Fabric's peers get the same blocks of orderers with BFT, of which one may fail. */
@ExtendWith(BftNetwork.Needed.class)
class BftOrderingInteropTest {
  private static final int BLOCKS = 5;

  @BeforeEach
  void restoreOrderers(BftNetwork network) {
    network.restoreOrderers();
  }

  @FabricTest
  @Tag("fabric-core")
  void nodesElectOneThatFetchesTheBlocksForAll(BftNetwork network) {
    network.addBlocks(BLOCKS);

    assertThat(network.nodes()).filteredOn(HearsayPeer::isLeader).hasSize(1);
  }

  @FabricTest
  void anotherOrdererSendsTheBlocksWhenOneIsKilled(BftNetwork network) {
    FabricOrderer killed = network.sender();

    killed.kill();

    network.awaitOtherSender(killed);
    network.addBlocks(BLOCKS);
  }

  @FabricTest
  void blocksGoOnWhenTheLeaderOfTheOrderersIsKilled(BftNetwork network) {
    FabricOrderer killed = network.leader();

    killed.kill();
    network.addBlocks(BLOCKS);

    assertThat(network.leader()).isNotEqualTo(killed);
  }

  @FabricTest
  void anotherOrdererSendsTheBlocksWhenOneIsFrozen(BftNetwork network) {
    FabricOrderer frozen = network.sender();

    frozen.freeze();
    network.addBlocks(BLOCKS);

    network.awaitOtherSender(frozen);
  }

  @FabricTest
  void blocksGoOnWhenTheConfigurationReplacesAnOrderer(BftNetwork network)
      throws InvalidProtocolBufferException {
    FabricOrderer replaced = network.sender();

    network.replace(replaced);
    network.addBlocks(BLOCKS);

    network.awaitOtherSender(replaced);
  }
}
