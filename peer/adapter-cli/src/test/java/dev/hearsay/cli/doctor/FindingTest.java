// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.pki.FailureText;
import org.junit.jupiter.api.Test;

class FindingTest {
  @Test
  void textOfOtherPeersStaysOneLineInItsOrder() {
    assertThat(new Finding(Problem.PEER_UNREACHABLE, "a\r\nb\u001b[2Jc\u202ed").evidence())
        .isEqualTo("a b [2Jc?d");
  }

  @Test
  void restatedFindingKeepsOnlyTheRemedyForAHandshakeTimeout() {
    assertThat(remedyAtOwnEndpoint(FailureText.HANDSHAKE_TIMEOUT)).contains("MTU");
    assertThat(remedyAtOwnEndpoint("no connection within 3000 ms"))
        .isEqualTo(Problem.OWN_ENDPOINT_UNREACHABLE.remedy());
  }

  private static String remedyAtOwnEndpoint(String detail) {
    return Finding.unconnected(Problem.NO_GOSSIP_PEER, Endpoint.of("peer", 7051), detail)
        .restated(Problem.OWN_ENDPOINT_UNREACHABLE, detail)
        .remedy();
  }

  @Test
  void longTextIsShortened() {
    assertThat(new Finding(Problem.PEER_UNREACHABLE, "x".repeat(5_000)).evidence())
        .hasSize(1_001)
        .endsWith("…");
  }
}
