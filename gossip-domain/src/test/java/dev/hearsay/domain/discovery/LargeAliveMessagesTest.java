// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.discovery;

import static dev.hearsay.domain.testing.TestIdentities.ORG1;
import static dev.hearsay.domain.testing.TestIdentities.ORG2;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PeerTime;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.testing.FakeCrypto;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The membership table is limited in bytes, because alive messages can have large signatures. */
class LargeAliveMessagesTest {

  /**
   * A fake signature repeats its payload, so six such messages fit into the table, but not seven.
   */
  private static final int PAYLOAD_BYTES = (int) (MembershipTable.MAX_BYTES / 13);

  private final DiscoveryFixture node =
      DiscoveryFixture.running(Limits.with(limits -> limits.maxAliveBytes = 3 * PAYLOAD_BYTES));

  private void pushLarge(SimplePeer author, long sequence) {
    SignedMessage small = node.alive(author, 1, sequence).message();
    Bytes payload = Bytes.wrap(Arrays.copyOf(small.envelope().payload().toArray(), PAYLOAD_BYTES));
    Envelope large = Envelope.signed(payload, FakeCrypto.signature(author.pkiId(), payload));
    node.push(author, new SignedMessage(large, small.message()));
  }

  private static SimplePeer peer(int number) {
    return SimplePeer.in(ORG1, "peer" + number);
  }

  private void fill() {
    IntStream.range(0, 6).forEach(number -> pushLarge(peer(number), 1));
  }

  @Test
  void byteLimitAppliesToEachOrganization() {
    fill();
    pushLarge(peer(6), 1);
    pushLarge(SimplePeer.in(ORG2, "foreign"), 1);

    assertThat(node.alive()).hasSize(7).contains("foreign").doesNotContain("peer6");
    assertThat(node.rejections()).containsExactly(Rejection.MEMBERSHIP_FULL);
  }

  @Test
  void memberCannotGrowBeyondTheLimitUntilAnotherShrinks() {
    fill();
    pushLarge(peer(0), 2);
    node.push(node.alive(peer(6), 1, 1));
    assertThat(node.rejections()).isEmpty();

    pushLarge(peer(6), 2);
    assertThat(node.rejections()).containsExactly(Rejection.MEMBERSHIP_FULL);
    assertThat(node.member(peer(6)).envelope().weight()).isLessThan(PAYLOAD_BYTES);

    node.push(node.alive(peer(0), 1, 3));
    pushLarge(peer(6), 3);
    assertThat(node.member(peer(6)).envelope().weight()).isGreaterThan(PAYLOAD_BYTES);
  }

  @Test
  void forgottenMembersReleaseTheirBytesAndKeepALimitedAmount() {
    Envelope large = Envelope.unsigned(Bytes.wrap(new byte[2 * PAYLOAD_BYTES]));
    MembershipTable table = new MembershipTable(100);
    for (int number = 0; number < 10; number++) {
      var update =
          new MemberEntry.Update(
              peer(number).pkiId(),
              ORG1,
              new PeerTime(1, 1),
              Endpoint.NONE,
              Endpoint.NONE,
              Bytes.EMPTY,
              large);
      assertThat(table.hasRoomFor(update)).isTrue();
      table.forget(table.addAlive(update, 0));
    }

    assertThat(table.forgottenSize()).isEqualTo(6);
    assertThat(table.tombstoneHeartbeat(peer(0).pkiId())).isEmpty();
    assertThat(table.tombstoneHeartbeat(peer(9).pkiId())).isPresent();
  }
}
