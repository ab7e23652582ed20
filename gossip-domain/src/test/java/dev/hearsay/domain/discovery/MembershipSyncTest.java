// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.discovery;

import static dev.hearsay.domain.testing.TestIdentities.ORG1;
import static dev.hearsay.domain.testing.TestIdentities.ORG2;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.event.GossipEvent.HiddenFromOtherOrgs;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Which members are asked for their membership, and when. */
class MembershipSyncTest {

  private final DiscoveryFixture node = DiscoveryFixture.running();
  private final SimplePeer peer = SimplePeer.in(ORG1, "peer");

  private void keepAlive(SimplePeer member, int seconds) {
    for (int second = 0; second < seconds; second++) {
      node.push(node.alive(member, 10, second + 1));
      node.advanceSeconds(1);
    }
  }

  @Test
  void upToThreeMembersAreAskedInEveryRound() {
    for (String name : List.of("a", "b", "c", "d", "e")) {
      node.push(node.alive(SimplePeer.in(ORG1, name), 1, 1));
    }
    node.advanceSeconds(1);
    assertThat(node.sent).hasSize(3);
    node.advanceSeconds(3);
    assertThat(node.sent).hasSize(6);

    DiscoveryFixture single = DiscoveryFixture.running();
    single.push(single.alive(peer, 1, 1));
    single.advanceSeconds(4);
    assertThat(single.requestsTo(peer)).hasSize(2);
  }

  @Test
  void roundReusesTheLatestOwnAliveMessage() {
    keepAlive(peer, 5);

    assertThat(node.requestsTo(peer).size()).isGreaterThan(1);
    assertThat(node.signaturesAsked).isEqualTo(3);
  }

  @Test
  void membersThatArriveTogetherCauseOneEarlyRound() {
    for (String name : List.of("a", "b", "c", "d", "e", "f")) {
      node.push(node.alive(SimplePeer.in(ORG1, name), 1, 1));
    }

    node.advanceSeconds(3);

    assertThat(node.sent).hasSize(3);
  }

  @Test
  void foreignMemberIsAsked() {
    SimplePeer foreignPeer = SimplePeer.in(ORG2, "foreignPeer");
    node.push(node.alive(foreignPeer, 1, 1));

    node.advanceSeconds(1);

    assertThat(node.requestsTo(foreignPeer)).isNotEmpty();
  }

  @Test
  void nodeWithoutExternalEndpointDoesNotAskForeignMembers() {
    DiscoveryFixture hidden = DiscoveryFixture.invisible();
    hidden.push(hidden.alive(SimplePeer.in(ORG2, "foreignPeer"), 1, 1));

    hidden.advanceSeconds(10);

    assertThat(hidden.sent).isEmpty();
    assertThat(hidden.events(HiddenFromOtherOrgs.class)).hasSize(1);
  }

  @Test
  void foreignMemberWithoutExternalEndpointIsNotAsked() {
    node.push(node.alive(SimplePeer.in(ORG2, "foreignPeer"), 1, 1).external(""));

    node.advanceSeconds(10);

    assertThat(node.sent).isEmpty();
    assertThat(node.events(HiddenFromOtherOrgs.class)).isEmpty();
  }

  @Test
  void silentMemberIsAskedAndAnotherMemberOfItsOrganization() {
    List<SimplePeer> own =
        IntStream.range(0, 50).mapToObj(i -> SimplePeer.in(ORG1, "own" + i)).toList();
    SimplePeer quiet = SimplePeer.in(ORG2, "quiet");
    SimplePeer former = SimplePeer.in(ORG2, "former");
    SimplePeer last = SimplePeer.in(ORG2, "last");
    node.push(node.alive(quiet, 1, 1));
    for (int second = 1; second <= 12; second++) {
      int sequence = second;
      own.forEach(member -> node.push(node.alive(member, 1, sequence)));
      node.push(node.alive(former, 1, second));
      node.advanceSeconds(1);
      node.push(node.alive(last, 1, second));
    }
    node.sent.clear();

    node.advanceSeconds(4);
    assertThat(node.sent).hasSize(5);
    assertThat(node.requestsTo(quiet)).hasSize(1);
    assertThat(node.requestsTo(last)).hasSize(1);

    node.push(node.alive(quiet, 1, 2));
    node.sent.clear();
    node.advanceSeconds(4);
    assertThat(node.sent).hasSize(3);
  }

  @Test
  void fasterSettingsShortenAllIntervals() {
    DiscoveryFixture fast = DiscoveryFixture.running(DiscoverySettings.defaults().faster(20));
    fast.push(fast.alive(peer, 1, 1));

    fast.advanceSeconds(1);
    assertThat(fast.requestsTo(peer).size()).isGreaterThanOrEqualTo(5);
    fast.advance(Duration.ofMillis(400));
    assertThat(fast.dead()).containsExactly("peer");
  }
}
