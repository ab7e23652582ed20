// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.discovery;

import static dev.hearsay.domain.testing.TestIdentities.ORG1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.event.GossipEvent.SigningFailed;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A key that blocks is reported, although it neither signs nor fails. */
class OverdueSignatureTest {

  private final DiscoveryFixture node = DiscoveryFixture.running();

  @BeforeEach
  void meetAPeer() {
    node.push(node.alive(SimplePeer.in(ORG1, "peer"), 10, 1));
  }

  /** Moves the clock without completing any signature. */
  private void blockKeyFor(int seconds) {
    for (int second = 0; second < seconds; second++) {
      node.time.advance(Duration.ofSeconds(1));
    }
  }

  @Test
  void slowSignatureIsNoFailure() {
    blockKeyFor(14);

    assertThat(node.signings).hasSize(1);
    assertThat(node.events(SigningFailed.class)).isEmpty();
  }

  @Test
  void overdueSignatureIsReportedAtEveryHeartbeatWithoutQueuingMore() {
    blockKeyFor(31);

    assertThat(node.events(SigningFailed.class))
        .hasSize(3)
        .containsOnly(new SigningFailed("no signature within 15 seconds"));
    assertThat(node.signings).hasSize(1);
  }

  @Test
  void reportsEndWhenTheSignatureArrives() {
    blockKeyFor(21);
    node.advanceSeconds(60);

    assertThat(node.events(SigningFailed.class)).hasSize(1);
    assertThat(node.gossiped).isNotEmpty();
  }
}
