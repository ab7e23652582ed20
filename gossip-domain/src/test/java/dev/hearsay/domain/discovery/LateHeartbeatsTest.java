// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.domain.discovery;

import static dev.hearsay.domain.testing.TestIdentities.ORG1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.message.Envelope;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Which heartbeats revive a member that has been found unreachable. */
class LateHeartbeatsTest {
  private final DiscoveryFixture node = DiscoveryFixture.running();
  private final SimplePeer peer = SimplePeer.in(ORG1, "peer");
  private final SimplePeer other = SimplePeer.in(ORG1, "other");
  private long heartbeatsOfOther;

  @BeforeEach
  void findThePeerUnreachable() {
    node.pushAndWait(node.alive(peer, 1, 1), 4);
    node.discovery.presumedDead(peer.pkiId(), node.now());
  }

  private void forward(long incarnation, long sequence) {
    node.push(other, node.alive(peer, incarnation, sequence).message());
  }

  private void listAfter(int seconds, long sequence) {
    node.pushAndWait(node.alive(other, 1, ++heartbeatsOfOther), seconds);
    List<Envelope> alive = List.of(node.alive(peer, 1, sequence).envelope());
    node.respond(other, node.nonceOfLastRequestTo(other), alive, List.of());
  }

  @Test
  void forwardedHeartbeatCountsAfterHalfAnInterval() {
    forward(1, 2);
    node.advanceSeconds(2);
    forward(1, 3);
    assertThat(node.dead()).containsExactly("peer");

    node.advanceSeconds(1);
    forward(1, 4);
    assertThat(node.alive()).containsExactly("peer");
  }

  @Test
  void listedHeartbeatCountsOnlyIfItFollowsAnotherOne() {
    listAfter(4, 2);
    listAfter(4, 2);
    assertThat(node.dead()).containsExactly("peer");

    listAfter(4, 3);
    assertThat(node.alive()).contains("peer");
  }

  @Test
  void anyNewerHeartbeatCountsAfterTheExpirationTimeout() {
    node.advanceSeconds(21);

    listAfter(4, 2);

    assertThat(node.alive()).contains("peer");
  }

  @ParameterizedTest
  @EnumSource
  void directContactCountsAtOnceEvenWithAHeartbeatThatWasIgnored(DirectContact contact) {
    forward(1, 2);

    contact.send(node, peer, 2);

    assertThat(node.alive()).containsExactly("peer");
  }

  @Test
  void nodeThatHadLostAllMembersProbesThoseThatAnotherOneHasHeardFrom() {
    node.push(node.alive(other, 1, 1));
    node.discovery.presumedDead(other.pkiId(), node.now());
    node.push(node.alive(other, 1, 2));

    forward(1, 2);

    assertThat(node.alive()).containsExactly("other");
    assertThat(node.probes).containsExactly(peer.internal());
  }

  @Test
  void restartedMemberReturnsAtOnce() {
    forward(2, 1);

    assertThat(node.alive()).containsExactly("peer");
  }

  @Test
  void revivedMemberHasNoHeartbeatIgnored() {
    node.push(node.alive(peer, 1, 2));

    forward(1, 3);

    assertThat(node.rejections()).isEmpty();
  }
}
