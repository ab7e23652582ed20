// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.containers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.testkit.containers.HearsayContainer;
import java.io.IOException;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Shares its network with {@link BlocksIT}. */
@WithEngine
@Order(Integer.MAX_VALUE)
@Tag("slow")
final class RecoveryIT extends SharedNetwork {
  @Test
  void networkIsWholeAfterItHasRecovered() throws IOException {
    NETWORK.node("peer1.org1").kill();
    NETWORK.node("peer1.org2").pause();
    NETWORK.partition(NETWORK.organization("Org1MSP"), NETWORK.organization("Org2MSP"));
    NETWORK.publish(2);

    NETWORK.recover();

    long height = NETWORK.node("peer0.org1").height("mychannel");
    assertThat(height).isGreaterThanOrEqualTo(3);
    for (HearsayContainer node : NETWORK.nodes()) {
      assertThat(node.takesPart()).isTrue();
      assertThat(node.members()).isEqualTo(5);
      assertThat(node.height("mychannel")).isEqualTo(height);
    }
  }
}
