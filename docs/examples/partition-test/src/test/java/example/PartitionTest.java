// SPDX-License-Identifier: Apache-2.0
package example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.testkit.containers.HearsayNetwork;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;

@Testcontainers
class PartitionTest {
  @Container static HearsayNetwork network = new HearsayNetwork().withOrganization("Org1MSP", 3);

  @Test
  void isolatedNodeCatchesUp() throws IOException {
    var isolated = network.node("peer2.org1");

    network.isolate("peer2.org1");
    network.publish("hello");
    network.awaitMembership();
    System.out.println("partitioned: height " + isolated.height("mychannel"));
    assertEquals(1, isolated.height("mychannel"));

    network.heal();
    network.awaitBlocks();
    System.out.println("healed: height " + isolated.height("mychannel"));
    assertEquals(2, isolated.height("mychannel"));
  }
}
