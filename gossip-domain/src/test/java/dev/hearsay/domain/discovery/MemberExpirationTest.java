// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.discovery;

import static dev.hearsay.domain.testing.TestIdentities.ORG1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.event.GossipEvent.DeathCause;
import dev.hearsay.domain.event.GossipEvent.ForgetCause;
import dev.hearsay.domain.event.GossipEvent.MemberDead;
import dev.hearsay.domain.event.GossipEvent.MemberForgotten;
import dev.hearsay.domain.event.ResourceUsage;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.Rejection;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** When members are marked dead, and when they are forgotten. */
class MemberExpirationTest {

  private static final Duration TICK = Duration.ofMillis(10);

  private final DiscoveryFixture node = DiscoveryFixture.running();
  private final SimplePeer peer = SimplePeer.in(ORG1, "peer");
  private final SimplePeer other = SimplePeer.in(ORG1, "other");
  private long heartbeatsOfOther;

  @Test
  void silentMemberIsMarkedDeadWithin27AndAHalfSeconds() {
    node.push(node.alive(peer, 1, 1));

    node.advanceSeconds(25);
    assertThat(node.alive()).containsExactly("peer");

    node.advance(Duration.ofMillis(2_500).plus(TICK));
    assertThat(node.dead()).containsExactly("peer");
    assertThat(node.disconnected).containsExactly(peer.pkiId());
    assertThat(node.events(MemberDead.class))
        .containsExactly(new MemberDead(peer.pkiId(), peer.internal(), DeathCause.SILENT));
  }

  /** Waits, and lets another member answer the last request with the given lists. */
  private void listAfter(int seconds, List<Envelope> alive, List<Envelope> dead) {
    node.pushAndWait(node.alive(other, 1, ++heartbeatsOfOther), seconds);
    node.respond(other, node.nonceOfLastRequestTo(other), alive, dead);
  }

  private List<Envelope> heartbeat(long sequence) {
    return List.of(node.alive(peer, 1, sequence).envelope());
  }

  /** The second heartbeat is missed, and fetched 15 s after the first. */
  private void fetchSecondHeartbeatLate() {
    node.push(node.alive(peer, 1, 1));
    listAfter(15, heartbeat(2), List.of());
  }

  @Test
  void memberWhoseLastHeartbeatWasFetchedLateExpiresWhenAPeerListsItAsDead() {
    fetchSecondHeartbeatLate();

    listAfter(11, List.of(), heartbeat(2));

    assertThat(node.events(MemberDead.class))
        .containsExactly(new MemberDead(peer.pkiId(), peer.internal(), DeathCause.SILENT));
  }

  @Test
  void fetchedHeartbeatRestartsTheTimeoutAsLongAsNoPeerListsTheMemberAsDead() {
    fetchSecondHeartbeatLate();

    listAfter(24, heartbeat(2), List.of());

    assertThat(node.alive()).contains("peer");
  }

  @Test
  void memberWhoseHeartbeatsArriveOnlyInListsStaysAlive() {
    node.push(node.alive(peer, 1, 1));

    for (long sequence = 2; sequence < 20; sequence++) {
      listAfter(12, heartbeat(sequence), List.of());
    }

    assertThat(node.events(MemberDead.class)).isEmpty();
  }

  @Test
  void deadListIsIgnoredUntilTheTimeoutHasPassedSinceThePreviousHeartbeat() {
    fetchSecondHeartbeatLate();

    listAfter(9, List.of(), heartbeat(2));

    assertThat(node.alive()).contains("peer");
  }

  @Test
  void peersAreAskedAtEveryCheckWhileAFetchedHeartbeatMayBeOverdue() {
    fetchSecondHeartbeatLate();
    node.pushAndWait(node.alive(other, 1, ++heartbeatsOfOther), 10);
    int requests = node.requestsTo(other).size();

    node.advanceSeconds(8);

    assertThat(node.requestsTo(other)).as("two rounds and three checks").hasSize(requests + 5);
  }

  @Test
  void deadListWithAnOlderHeartbeatIsIgnored() {
    fetchSecondHeartbeatLate();

    listAfter(11, List.of(), heartbeat(1));

    assertThat(node.alive()).contains("peer");
  }

  @Test
  void deadListWithANewerHeartbeatCountsOnceThatIsVerified() {
    fetchSecondHeartbeatLate();

    listAfter(11, List.of(), heartbeat(3));

    assertThat(node.dead()).contains("peer");
  }

  @ParameterizedTest
  @ValueSource(longs = {2, 3, Long.MAX_VALUE})
  void forgedEntryInADeadListIsRejected(long sequence) {
    fetchSecondHeartbeatLate();
    Envelope forged = node.alive(peer, 1, sequence).withSignature(Bytes.utf8("forged")).envelope();

    listAfter(11, List.of(), List.of(forged));

    assertThat(node.alive()).contains("peer");
    assertThat(node.rejections()).containsExactly(Rejection.BAD_SIGNATURE);
  }

  /** The liar has authentic heartbeats, and lists each one as both alive and dead. */
  @ParameterizedTest
  @EnumSource
  void lyingPeerCannotRemoveAMemberThatWasHeardDirectly(DirectContact contact) {
    node.pushAndWait(node.alive(peer, 1, 1), 28);
    assertThat(node.dead()).contains("peer");
    contact.send(node, peer, 2);

    for (long sequence : new long[] {2, 2, 3, 3, 3, 3}) {
      listAfter(4, heartbeat(sequence), heartbeat(sequence));
      assertThat(node.alive()).contains("peer");
    }
  }

  @Test
  void expirationIsSkippedOnceAfterAPauseOfThisNode() {
    SimplePeer silent = SimplePeer.in(ORG1, "silent");
    node.push(node.alive(peer, 1, 1));
    node.pushAndWait(node.alive(silent, 1, 1), 6);

    node.time.pause(Duration.ofMinutes(20));
    node.advance(TICK);
    node.pushAndWait(node.alive(peer, 1, 2), 6);

    assertThat(node.alive()).containsExactly("peer");
    assertThat(node.events(MemberDead.class))
        .extracting(MemberDead::peer)
        .containsExactly(silent.pkiId());
    assertThat(node.events(MemberForgotten.class))
        .extracting(MemberForgotten::peer)
        .doesNotContain(peer.pkiId());
  }

  @Test
  void unreachableMemberIsMarkedDeadAtOnce() {
    node.push(node.alive(peer, 1, 1));

    node.discovery.presumedDead(peer.pkiId(), node.now());
    node.discovery.presumedDead(peer.pkiId(), node.now());

    assertThat(node.dead()).containsExactly("peer");
    assertThat(node.events(MemberDead.class))
        .containsExactly(new MemberDead(peer.pkiId(), peer.internal(), DeathCause.UNREACHABLE));
  }

  @Test
  void listenerIsToldWhenAMemberIsMarkedDead() {
    SimplePeer silent = SimplePeer.in(ORG1, "silent");
    node.push(node.alive(peer, 1, 1));
    node.push(node.alive(silent, 1, 1));
    node.memberChanges = 0;

    node.discovery.presumedDead(peer.pkiId(), node.now());
    assertThat(node.memberChanges).isOne();

    node.advanceSeconds(28);
    assertThat(node.memberChanges).isEqualTo(2);
  }

  @Test
  void listenerIsToldWhenAMemberIsForgotten() {
    node.push(node.alive(peer, 1, 1));
    node.memberChanges = 0;

    node.discovery.purge(peer.pkiId(), node.now());

    assertThat(node.memberChanges).isOne();
  }

  @Test
  void unreachableUnknownPeerIsIgnored() {
    node.discovery.presumedDead(peer.pkiId(), node.now());

    assertThat(node.dead()).isEmpty();
    assertThat(node.disconnected).isEmpty();
  }

  @Test
  void silentMemberIsForgottenAfter500Seconds() {
    node.push(node.alive(peer, 1, 1));

    node.advanceSeconds(500);
    assertThat(node.dead()).containsExactly("peer");

    node.advance(Duration.ofSeconds(5).plus(TICK));
    assertThat(node.dead()).isEmpty();
    assertThat(node.discovery.lookup(peer.pkiId())).isEmpty();
    assertThat(node.forgotten).containsExactly(peer.pkiId());
    assertThat(node.events(MemberForgotten.class))
        .containsExactly(new MemberForgotten(peer.pkiId(), ForgetCause.EXPIRED));
  }

  @Test
  void longestSilenceOfADeadMemberIsReportedExceptForSeeds() {
    SimplePeer seed = SimplePeer.in(ORG1, "seed");
    node.discovery.connect(new Seed.Bootstrap(seed.external()), node.now());
    node.pushAndWait(node.alive(seed, 1, 1), 10);
    node.push(node.alive(peer, 1, 1));

    node.advanceSeconds(30);

    assertThat(node.dead()).containsExactly("peer", "seed");
    assertThat(node.discovery.usages(node.now()))
        .contains(new ResourceUsage("age of a dead member in ms", 30_000, 1_000_000));
  }

  /** Expired members cannot be removed while the process is paused. */
  @Test
  void deadMembersDuringAPauseStayWithinTheReportedBound() {
    node.pushAndWait(node.alive(peer, 1, 1), 30);

    node.time.pause(Duration.ofMinutes(20));
    assertThat(node.discovery.usages(node.now())).allMatch(ResourceUsage::isWithinBound);
    node.advance(TICK);
    assertThat(node.dead()).containsExactly("peer");
    assertThat(node.discovery.usages(node.now())).allMatch(ResourceUsage::isWithinBound);
  }

  @Test
  void tombstoneRejectsOldMessagesFor1000Seconds() {
    node.pushAndWait(node.alive(peer, 1, 2), 999);

    node.push(node.alive(peer, 1, 2));
    assertThat(node.alive()).isEmpty();
    assertThat(node.rejections()).containsExactly(Rejection.STALE_ALIVE);

    node.advanceSeconds(7);
    node.push(node.alive(peer, 1, 1));
    assertThat(node.alive()).containsExactly("peer");
  }

  @Test
  void newerMessageRestoresAForgottenMember() {
    node.pushAndWait(node.alive(peer, 1, 1), 600);

    node.push(node.alive(peer, 1, 2));

    assertThat(node.alive()).containsExactly("peer");
  }

  @Test
  void newerMessageRestartsTheRetentionPeriod() {
    node.pushAndWait(node.alive(peer, 1, 1), 400);
    node.push(node.alive(peer, 1, 2));

    node.advanceSeconds(400);

    assertThat(node.dead()).containsExactly("peer");
  }

  @Test
  void memberLearnedFromARequestIsForgotten() {
    node.request(peer, 1, node.alive(peer, 1, 1).envelope());

    node.advanceSeconds(506);

    assertThat(node.discovery.lookup(peer.pkiId())).isEmpty();
  }

  @Test
  void memberReportedAsDeadIsForgottenInHalfTheTimeAndKeepsItsFullTombstone() {
    SimplePeer friend = SimplePeer.in(ORG1, "friend");
    long nonce = node.sendRequestTo(friend);
    node.respond(friend, nonce, List.of(), List.of(node.alive(peer, 1, 1).envelope()));

    node.advanceSeconds(249);
    assertThat(node.dead()).contains("peer");
    node.advanceSeconds(7);
    assertThat(node.dead()).doesNotContain("peer");

    node.advanceSeconds(700);
    node.push(node.alive(peer, 1, 1));
    assertThat(node.alive()).isEmpty();
  }

  @Test
  void memberAtTheExternalEndpointOfASeedIsNeverForgotten() {
    node.discovery.connect(new Seed.Bootstrap(peer.external()), node.now());
    node.push(node.alive(peer, 1, 1));

    node.advanceSeconds(1_200);

    assertThat(node.dead()).containsExactly("peer");
    node.push(node.alive(peer, 1, 1));
    assertThat(node.alive()).isEmpty();
  }

  @Test
  void memberAtTheInternalEndpointOfASeedIsNeverForgotten() {
    node.discovery.connect(new Seed.Anchor(peer.internal(), ORG1), node.now());
    node.push(node.alive(peer, 1, 1));

    node.advanceSeconds(1_200);

    assertThat(node.dead()).containsExactly("peer");
  }

  @Test
  void identityOfARetainedSeedCountsAsUsed() {
    node.discovery.connect(new Seed.Anchor(peer.internal(), ORG1), node.now());
    node.pushAndWait(node.alive(peer, 1, 1), 510);
    node.identitiesUsed.clear();

    node.advanceSeconds(6);

    assertThat(node.identitiesUsed).containsOnly(peer.pkiId());
  }

  @Test
  void endpointsOfSeedsAreComparedAsText() {
    node.discovery.connect(new Seed.Bootstrap(new Endpoint("PEER:7051")), node.now());
    node.push(node.alive(peer, 1, 1));

    node.advanceSeconds(600);

    assertThat(node.dead()).isEmpty();
  }

  @Test
  void purgedMemberIsRemovedAtOnce() {
    SimplePeer deadPeer = SimplePeer.in(ORG1, "deadPeer");
    node.push(node.alive(peer, 1, 1));
    node.push(node.alive(deadPeer, 1, 1));
    node.discovery.presumedDead(deadPeer.pkiId(), node.now());

    node.discovery.purge(peer.pkiId(), node.now());
    node.discovery.purge(deadPeer.pkiId(), node.now());
    node.discovery.purge(deadPeer.pkiId(), node.now());

    assertThat(node.alive()).isEmpty();
    assertThat(node.dead()).isEmpty();
    assertThat(node.forgotten).containsExactly(peer.pkiId(), deadPeer.pkiId());
    assertThat(node.events(MemberForgotten.class))
        .extracting(MemberForgotten::cause)
        .containsOnly(ForgetCause.IDENTITY_PURGED);
  }

  @Test
  void forgottenMemberThatAsksWithAnOlderMessageGetsItsLastOne() {
    Envelope last = node.alive(peer, 2, 1).envelope();
    node.push(node.alive(peer, 2, 1));
    node.discovery.purge(peer.pkiId(), node.now());

    node.request(peer, 1, node.alive(peer, 1, 1).envelope());

    assertThat(node.alive()).isEmpty();
    assertThat(node.responseTo(peer).dead()).containsExactly(last);
  }

  @Test
  void tombstonesAreLimitedAndTheOldestIsRemovedFirst() {
    DiscoveryFixture small =
        DiscoveryFixture.running(Limits.with(limits -> limits.maxTombstones = 1));
    SimplePeer second = SimplePeer.in(ORG1, "second");
    for (SimplePeer each : List.of(peer, second)) {
      small.push(small.alive(each, 1, 1));
      small.discovery.purge(each.pkiId(), small.now());
    }

    small.push(small.alive(second, 1, 1));
    small.push(small.alive(peer, 1, 1));

    assertThat(small.alive()).containsExactly("peer");
  }

  @Test
  void noMembersAndNoMessagesAfterStop() {
    node.push(node.alive(peer, 1, 1));
    node.discovery.stop(node.now());
    node.gossiped.clear();
    node.sent.clear();

    node.pushAndWait(node.alive(peer, 1, 2), 60);

    assertThat(node.alive()).isEmpty();
    assertThat(node.dead()).isEmpty();
    assertThat(node.discovery.isAlive(peer.pkiId())).isFalse();
    assertThat(node.gossiped).isEmpty();
    assertThat(node.sent).isEmpty();
  }
}
