// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FindingTest {
  @Test
  void textOfOtherPeersStaysOneLineInItsOrder() {
    assertThat(new Finding(Problem.PEER_UNREACHABLE, "a\r\nb\u001b[2Jc\u202ed").evidence())
        .isEqualTo("a b [2Jc?d");
  }

  @Test
  void longTextIsShortened() {
    assertThat(new Finding(Problem.PEER_UNREACHABLE, "x".repeat(5_000)).evidence())
        .hasSize(1_001)
        .endsWith("…");
  }
}
