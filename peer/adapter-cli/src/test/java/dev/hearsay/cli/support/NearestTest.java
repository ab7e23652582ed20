// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import org.junit.jupiter.api.Test;

class NearestTest {

  @Test
  void distanceCountsInsertionsDeletionsAndReplacements() {
    assertThat(Nearest.distance("pull", "pull")).isZero();
    assertThat(Nearest.distance("pull", "pulls")).isEqualTo(1);
    assertThat(Nearest.distance("pull", "pul")).isEqualTo(1);
    assertThat(Nearest.distance("pull", "full")).isEqualTo(1);
    assertThat(Nearest.distance("kitten", "sitting")).isEqualTo(3);
    assertThat(Nearest.distance("", "abc")).isEqualTo(3);
  }

  @Test
  void candidateWithFewestChangesIsNearestInAnyCase() {
    assertThat(Nearest.to("PULLINTERVALL", List.of("pushInterval", "pullInterval")))
        .isEqualTo("pullInterval");
  }

  @Test
  void withoutCandidatesNothingIsNearest() {
    assertThatIllegalArgumentException().isThrownBy(() -> Nearest.to("x", List.of()));
  }

  @Test
  void withinFindsOnlyCloseCandidates() {
    List<String> candidates = List.of("pulled", "pull", "push");

    assertThat(Nearest.within(2, "pulls", candidates)).contains("pull");
    assertThat(Nearest.within(2, "send", candidates)).isEmpty();
  }
}
