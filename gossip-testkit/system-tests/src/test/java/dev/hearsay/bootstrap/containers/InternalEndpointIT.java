// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.containers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.testkit.containers.HearsayContainer;
import dev.hearsay.testkit.containers.HearsayNetwork;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Internal endpoints stay within their organization. */
@WithEngine
@Timeout(900)
@Tag("slow")
final class InternalEndpointIT {
  private static final String RECORDING = "/var/hearsay/node.rec";
  private static final String INTERNAL_ENDPOINT = "peer0.org1.inside:7051";
  private static final String EXTERNAL_ENDPOINT = "peer0.org1:7051";

  @Test
  void otherOrganizationNeverReceivesAnInternalEndpoint() {
    try (HearsayNetwork network =
        HearsayNetwork.of(ImageUnderTest.name())
            .organization("Org1MSP", 2)
            .organization("Org2MSP", 1)
            .change("peer1.org1", node -> node.withOptions("--record", RECORDING))
            .change("peer0.org2", node -> node.withOptions("--record", RECORDING))
            .start()) {
      network.awaitMembership();
      network.publish(3);
      network.awaitBlocks();

      String sameOrg = recorded(network.node("peer1.org1"));
      String otherOrg = recorded(network.node("peer0.org2"));

      assertThat(sameOrg).contains(INTERNAL_ENDPOINT);
      assertThat(otherOrg).contains(EXTERNAL_ENDPOINT).doesNotContain(INTERNAL_ENDPOINT);
    }
  }

  /** The recorded inputs of a node, each byte as one character. */
  private static String recorded(HearsayContainer node) {
    node.shutDown();
    return node.copyFileFromContainer(
        RECORDING, file -> new String(file.readAllBytes(), StandardCharsets.ISO_8859_1));
  }
}
