// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.containers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.crypto.algorithm.Sm2;
import dev.hearsay.testkit.containers.HearsayContainer;
import dev.hearsay.testkit.containers.HearsayNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Nodes with identity keys that Fabric does not have. */
@WithEngine
@Timeout(900)
@Tag("nightly")
final class AlgorithmIT {

  @Test
  void restartedNodeGetsTheBlocksThatItMissed() {
    try (HearsayNetwork network =
        HearsayNetwork.of(ImageUnderTest.name())
            .algorithm(new Sm2().algorithm())
            .organization("Org1MSP", 2)
            .start()) {
      HearsayContainer node = network.node("peer1.org1");
      network.awaitMembership();
      network.publish(1);
      network.awaitBlocks();
      node.shutDown();
      network.publish(1);
      node.restart();

      network.awaitBlocks();

      assertThat(node.blocks()).containsExactly(1L, 2L);
    }
  }
}
