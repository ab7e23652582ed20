// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.domain.discovery;

import static dev.hearsay.domain.testing.TestIdentities.ORG1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PeerTime;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.testing.TestIdentities;
import dev.hearsay.domain.testing.VirtualTime;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import org.junit.jupiter.api.Test;

final class MembershipTableTest {

  private final MembershipTable table = new MembershipTable(1);
  private final MemberEntry ann = table.addAlive(heartbeat(1), 100);

  private static MemberEntry.Update heartbeat(long sequence) {
    return new MemberEntry.Update(
        TestIdentities.pki("ann"),
        ORG1,
        new PeerTime(1, sequence),
        Endpoint.NONE,
        Endpoint.NONE,
        Bytes.EMPTY,
        Envelope.unsigned(Bytes.EMPTY));
  }

  @Test
  void ordinaryHeartbeatChangesTheVersionButNotTheRoster() {
    table.update(ann, heartbeat(2), 200, 200);

    assertThat(table.version()).isEqualTo(2);
    assertThat(table.rosterVersion()).isOne();
    assertThat(table.largestSize()).isOne();
  }

  @Test
  void onlyALaterSignOfLifeCounts() {
    table.markHeard(ann.pkiId(), 300);
    table.markHeard(ann.pkiId(), 200);

    assertThat(table.alive()).containsExactly(ann.heardAt(300));
  }

  @Test
  void tombstoneLastsForItsWholeAgeOrUntilTheMemberReturns() {
    table.forget(ann);
    table.dropForgotten(Duration.ofNanos(50), new Now(150, VirtualTime.START));
    assertThat(table.forgottenSize()).isOne();

    table.addAlive(heartbeat(2), 200);

    assertThat(table.forgottenSize()).isZero();
  }
}
