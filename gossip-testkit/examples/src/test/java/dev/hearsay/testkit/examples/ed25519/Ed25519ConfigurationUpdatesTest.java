// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.examples.ed25519;

import static dev.hearsay.testkit.examples.ed25519.Ed25519TestNetwork.ORDERER_ORG;
import static dev.hearsay.testkit.examples.ed25519.Ed25519TestNetwork.ORG1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.crypto.block.ConfigUpdateMaker;
import dev.hearsay.crypto.msp.SigningIdentity;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.wire.common.Envelope;
import dev.hearsay.wire.config.ConfigUpdates;
import dev.hearsay.wire.config.ConfigValidator;
import dev.hearsay.wire.config.ConfigVerdict;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A configuration update needs the signatures of administrators. */
final class Ed25519ConfigurationUpdatesTest {
  private static final ChannelId CHANNEL = ChannelId.of("mychannel");

  private final Ed25519TestNetwork network;

  Ed25519ConfigurationUpdatesTest(@TempDir Path folder) {
    network = new Ed25519TestNetwork(folder);
  }

  @Test
  void anUpdateThatTheAdministratorsSignedIsAccepted() {
    assertThat(verdictWhenSignedBy(network.admin(ORG1), network.admin(ORDERER_ORG)))
        .isInstanceOf(ConfigVerdict.Accepted.class);
  }

  @Test
  void anUpdateThatOnlyNodesSignedIsRefused() {
    assertThat(verdictWhenSignedBy(network.firstNode(ORG1), network.firstNode(ORDERER_ORG)))
        .isInstanceOf(ConfigVerdict.Refused.class);
  }

  @Test
  void anUpdateThatLacksOneAdministratorIsRefused() {
    assertThat(verdictWhenSignedBy(network.admin(ORDERER_ORG), network.admin(ORDERER_ORG)))
        .isInstanceOf(ConfigVerdict.Refused.class);
  }

  private ConfigVerdict verdictWhenSignedBy(SigningIdentity... signers) {
    Bytes genesis = network.genesis(CHANNEL);
    Envelope update =
        new ConfigUpdateMaker(List.of(signers), new SplittableRandom(1))
            .update(genesis, root -> root.setModPolicy("Writers"));
    Bytes next =
        network
            .blockMaker(CHANNEL, ORDERER_ORG)
            .configuring(ConfigUpdates.apply(genesis, update))
            .serialized();
    return new ConfigValidator(network.nodeInChannel(ORG1, 0, CHANNEL))
        .validate(genesis, next)
        .orElseThrow();
  }
}
