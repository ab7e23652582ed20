// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.pki;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ChainExpiryTest {
  private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

  private final DraftCertificate root = DraftCertificate.root("root", NOW);
  private final DraftCertificate middle = root.intermediate("middle").days(-50, 5);
  private final DraftCertificate leaf = middle.leaf("leaf").days(-1, 80);

  private Optional<String> earlierCa(DraftCertificate... bundle) {
    return ChainExpiry.earlierCa(
            List.of(middle.certificate(), leaf.certificate()),
            Stream.of(bundle).map(DraftCertificate::certificate).toList())
        .map(ca -> ca.name() + " " + Duration.between(NOW, ca.end()).toDays());
  }

  @Test
  void earliestExpirationInTheChainCounts() {
    assertThat(earlierCa(root)).contains("CN=middle 5");
    assertThat(earlierCa(root.renewed(-90, 3))).contains("CN=root 3");
  }

  @Test
  void renewedCaReplacesItsPredecessor() {
    assertThat(earlierCa(root, middle.renewed(-1, 40))).contains("CN=middle 40");
    assertThat(earlierCa(root.renewed(-90, 3), root, middle.renewed(-1, 90))).isEmpty();
  }

  @Test
  void caWithAnotherKeyDoesNotCount() {
    assertThat(
            earlierCa(
                root, root.intermediate("middle"), DraftCertificate.root("root", NOW).days(-9, 1)))
        .contains("CN=middle 5");
  }

  @Test
  void rootAboveATrustAnchorDoesNotCount() {
    assertThat(earlierCa(root.renewed(-90, -1), middle)).contains("CN=middle 5");
  }
}
