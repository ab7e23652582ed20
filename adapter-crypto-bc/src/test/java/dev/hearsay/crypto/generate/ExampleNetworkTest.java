// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.generate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.hearsay.domain.id.ChannelId;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExampleNetworkTest {
  private static final ChannelId CHANNEL = ChannelId.of("trade");

  private static ExampleNetwork network;

  @BeforeAll
  static void generate(@TempDir Path directory) {
    network = new ExampleNetwork(directory, 2, 1);
  }

  @Test
  void eachAnchorPeerBelongsToTheOrganizationAtItsPosition() {
    assertThat(network.channel(CHANNEL, "a:1", "b:2").applicationOrgs())
        .map(org -> org.org() + " " + org.anchors())
        .containsExactly("Org1MSP [a:1]", "Org2MSP [b:2]");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> network.channel(CHANNEL, "a:1", "b:2", "c:3"))
        .withMessageContaining("one anchor peer per organization");
  }

  @Test
  void unknownPeerIsRejected() {
    assertThat(network.peer("Org1MSP", 1).resolve("tls/server.key")).exists();
    assertThatIllegalArgumentException()
        .isThrownBy(() -> network.peer("Org2MSP", 1))
        .withMessage("Org2MSP has no peer 1");
  }
}
