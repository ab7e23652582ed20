// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.discovery;

import static dev.hearsay.domain.testing.TestIdentities.ORG1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.message.Envelope;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Hearing about a dead member does not make it younger. */
class DeadReportsTest {

  private final DiscoveryFixture node = DiscoveryFixture.running();
  private final SimplePeer removed = SimplePeer.in(ORG1, "removed");
  private final SimplePeer friend = SimplePeer.in(ORG1, "friend");
  private long sequence;

  private void receiveReport() {
    node.pushAndWait(node.alive(friend, 1, ++sequence), 5);
    node.respond(
        friend,
        node.nonceOfLastRequestTo(friend),
        List.of(),
        List.of(node.alive(removed, 5, 1).envelope()));
  }

  private List<Envelope> reportsTo(SimplePeer peer) {
    node.request(peer, 1, node.alive(peer, 1, ++sequence).envelope());
    return node.responsesTo(peer).getLast().dead();
  }

  @Test
  void reportIsNotPassedOn() {
    receiveReport();

    assertThat(node.dead()).containsExactly("removed");
    assertThat(reportsTo(friend)).isEmpty();
  }

  @Test
  void afterHalfTheRetentionPeriodAMemberIsReportedOnlyToItself() {
    node.pushAndWait(node.alive(removed, 5, 1), 249);
    assertThat(reportsTo(friend)).hasSize(1);

    node.advanceSeconds(2);

    assertThat(reportsTo(friend)).isEmpty();
    assertThat(reportsTo(removed)).hasSize(1);
  }

  @Test
  void endlessReportsNeitherRestoreAMemberNorLockItOut() {
    node.pushAndWait(node.alive(removed, 5, 1), 510);
    for (int i = 0; i < 10; i++) {
      receiveReport();
      assertThat(node.dead()).doesNotContain("removed");
      node.advanceSeconds(200);
    }

    node.push(node.alive(removed, 4, 1));

    assertThat(node.alive()).contains("removed");
  }
}
