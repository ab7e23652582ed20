// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.discovery;

import static dev.hearsay.domain.testing.TestIdentities.ORG1;
import static dev.hearsay.domain.testing.TestIdentities.ORG2;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.message.Content.MembershipRequest;
import java.util.List;
import org.junit.jupiter.api.Test;

/** How dead members are probed. */
class ReconnectorTest {

  private final DiscoveryFixture node = DiscoveryFixture.running();
  private final SimplePeer peer = SimplePeer.in(ORG1, "peer");

  private void kill(DiscoveryFixture in, SimplePeer... members) {
    for (SimplePeer member : members) {
      in.push(in.alive(member, 1, 1));
      in.discovery.presumedDead(member.pkiId(), in.now());
    }
    in.sent.clear();
  }

  private void probed(Endpoint endpoint, boolean answered) {
    node.discovery.probed(endpoint, answered, node.now());
    node.settle();
  }

  private MembershipRequest onlyRequestTo(SimplePeer member) {
    List<DiscoveryFixture.Sent> requests = node.requestsTo(member);
    assertThat(requests).hasSize(1);
    return (MembershipRequest) requests.getFirst().message().content();
  }

  @Test
  void deadMemberIsProbedAtItsPreferredEndpointInEveryRound() {
    kill(node, peer);

    node.advanceSeconds(25);
    assertThat(node.probes).containsExactly(peer.internal());
    probed(peer.internal(), false);
    node.advanceSeconds(25);
    assertThat(node.probes).containsExactly(peer.internal(), peer.internal());
    assertThat(node.sent).isEmpty();
  }

  @Test
  void aliveMembersAreNotProbed() {
    node.push(node.alive(peer, 1, 1));

    node.advanceSeconds(25);

    assertThat(node.probes).isEmpty();
  }

  @Test
  void deadMemberThatAnswersAProbeIsAskedAndStaysDeadUntilItResponds() {
    node.request(peer, 1, node.alive(peer, 1, 1).envelope());
    long before = node.read(node.discovery.self().envelope()).time().sequence();
    node.discovery.presumedDead(peer.pkiId(), node.now());
    node.advanceSeconds(25);

    probed(peer.internal(), true);

    MembershipRequest request = onlyRequestTo(peer);
    assertThat(node.read(request.selfInformation()).time().sequence()).isGreaterThan(before);
    assertThat(request.selfInformation().secret()).isPresent();
    assertThat(node.dead()).containsExactly("peer");

    node.respondAlive(peer, 1, 2);
    assertThat(node.alive()).containsExactly("peer");
  }

  @Test
  void deadForeignMemberIsAsked() {
    SimplePeer foreignPeer = SimplePeer.in(ORG2, "foreignPeer");
    kill(node, foreignPeer);
    node.advanceSeconds(25);
    assertThat(node.probes).containsExactly(foreignPeer.external());

    probed(foreignPeer.external(), true);

    assertThat(node.requestsTo(foreignPeer)).hasSize(1);
  }

  @Test
  void nodeWithoutExternalEndpointDoesNotProbeForeignMembers() {
    DiscoveryFixture hidden = DiscoveryFixture.invisible();
    kill(hidden, SimplePeer.in(ORG2, "foreignPeer"), peer);

    hidden.advanceSeconds(25);

    assertThat(hidden.probes).containsExactly(peer.internal());
  }

  @Test
  void memberWithoutEndpointIsNotProbed() {
    node.push(node.alive(peer, 1, 1).external("").withoutSecret());
    node.discovery.presumedDead(peer.pkiId(), node.now());

    node.advanceSeconds(25);

    assertThat(node.probes).isEmpty();
  }

  @Test
  void concurrentProbesAreLimited() {
    DiscoveryFixture small = DiscoveryFixture.running(Limits.with(limits -> limits.maxProbes = 2));
    kill(small, SimplePeer.in(ORG1, "a"), SimplePeer.in(ORG1, "b"), SimplePeer.in(ORG1, "c"), peer);
    small.advanceSeconds(25);
    assertThat(small.probes).containsExactly(new Endpoint("a:7051"), new Endpoint("b:7051"));

    small.discovery.probed(new Endpoint("a:7051"), false, small.now());
    assertThat(small.probes).hasSize(3);
    small.discovery.probed(new Endpoint("b:7051"), false, small.now());
    assertThat(small.probes).hasSize(4);
  }

  @Test
  void nextRoundContinuesWhereTheLastOneEnded() {
    DiscoveryFixture small = DiscoveryFixture.running(Limits.with(limits -> limits.maxProbes = 2));
    kill(small, SimplePeer.in(ORG1, "a"), SimplePeer.in(ORG1, "b"), SimplePeer.in(ORG1, "c"), peer);

    small.advanceSeconds(51);

    assertThat(small.probes)
        .containsExactly(
            new Endpoint("a:7051"),
            new Endpoint("b:7051"),
            new Endpoint("c:7051"),
            new Endpoint("peer:7051"));
  }

  @Test
  void deadSeedsAreProbedFirstInEveryRound() {
    DiscoveryFixture small = DiscoveryFixture.running(Limits.with(limits -> limits.maxProbes = 2));
    kill(small, SimplePeer.in(ORG1, "a"), SimplePeer.in(ORG1, "b"), SimplePeer.in(ORG1, "c"), peer);
    small.discovery.connect(new Seed.Bootstrap(peer.internal()), small.now());

    small.advanceSeconds(51);

    assertThat(small.probes)
        .containsExactly(
            peer.internal(), new Endpoint("a:7051"), peer.internal(), new Endpoint("b:7051"));
  }

  @Test
  void seedThatWasDeclaredDeadIsProbedEverySecondUntilItReturns() {
    node.discovery.connect(new Seed.Bootstrap(peer.internal()), node.now());
    kill(node, peer);

    for (int second = 1; second <= 3; second++) {
      node.advanceSeconds(1);
      assertThat(node.probes).hasSize(second);
      probed(peer.internal(), false);
    }
    node.pushAndWait(node.alive(peer, 2, 1), 10);

    assertThat(node.probes).hasSize(3);
  }

  @Test
  void seedThatAdvertisesADifferentEndpointIsProbedEarlyToo() {
    Endpoint alias = new Endpoint("alias:7051");
    node.discovery.connect(new Seed.Bootstrap(alias), node.now());
    node.discovery.identified(alias, peer.identity(), node.now());
    node.settle();
    node.respondAlive(peer, 1, 1);
    node.advanceSeconds(6);

    node.discovery.presumedDead(peer.pkiId(), node.now());
    node.advanceSeconds(1);

    assertThat(node.probes).containsExactly(peer.internal());
  }

  @Test
  void memberThatIsNoSeedIsProbedOnlyInRounds() {
    kill(node, peer);

    node.advanceSeconds(24);

    assertThat(node.probes).isEmpty();
  }

  @Test
  void seedThatStaysDeadIsEventuallyProbedOnlyInRounds() {
    node.discovery.connect(new Seed.Bootstrap(peer.internal()), node.now());
    kill(node, peer);
    failProbesFor(240);
    assertThat(node.probes).hasSizeLessThan(75);
    node.probes.clear();

    failProbesFor(100);

    assertThat(node.probes).hasSize(4);
  }

  @Test
  void nodeInALargeNetworkLeavesMostEarlyProbesToOtherNodes() {
    for (int i = 0; i < 160; i++) {
      node.push(node.alive(SimplePeer.in(ORG1, "member" + i), 1, 1));
    }
    node.discovery.connect(new Seed.Bootstrap(peer.internal()), node.now());
    kill(node, peer);

    failProbesFor(24);

    assertThat(node.probes).hasSizeBetween(1, 8);
  }

  private void failProbesFor(int seconds) {
    for (int second = 0; second < seconds; second++) {
      node.advanceSeconds(1);
      probed(peer.internal(), false);
    }
  }

  @Test
  void membersWithTheSameEndpointAreProbedOnceAndAllAsked() {
    SimplePeer second = SimplePeer.in(ORG1, "second");
    node.push(node.alive(peer, 1, 1));
    node.push(node.alive(second, 1, 1).secret("peer:7051"));
    node.discovery.presumedDead(peer.pkiId(), node.now());
    node.discovery.presumedDead(second.pkiId(), node.now());
    node.advanceSeconds(25);
    assertThat(node.probes).hasSize(1);

    probed(peer.internal(), true);

    onlyRequestTo(peer);
    onlyRequestTo(second);
  }

  @Test
  void memberThatReturnedDuringItsProbeIsNotAsked() {
    kill(node, peer);
    node.advanceSeconds(25);
    node.push(node.alive(peer, 1, 2));
    node.sent.clear();

    probed(peer.internal(), true);

    assertThat(node.requestsTo(peer)).isEmpty();
  }

  @Test
  void unexpectedProbeResultIsIgnored() {
    kill(node, peer);

    probed(peer.internal(), true);

    assertThat(node.sent).isEmpty();
  }

  @Test
  void memberReportedAsDeadIsProbed() {
    SimplePeer friend = SimplePeer.in(ORG1, "friend");
    long nonce = node.sendRequestTo(friend);
    node.respond(friend, nonce, List.of(), List.of(node.alive(peer, 1, 1).envelope()));

    node.advanceSeconds(25);

    assertThat(node.probes).contains(peer.internal());
  }

  @Test
  void runningProbeIsNotRepeatedInTheNextRound() {
    DiscoveryFixture small = DiscoveryFixture.running(Limits.with(limits -> limits.maxProbes = 1));
    kill(small, SimplePeer.in(ORG1, "a"), SimplePeer.in(ORG1, "b"));
    small.advanceSeconds(45);
    small.discovery.probed(new Endpoint("a:7051"), false, small.now());
    assertThat(small.probes).containsExactly(new Endpoint("a:7051"), new Endpoint("b:7051"));

    small.advanceSeconds(6);
    small.discovery.probed(new Endpoint("b:7051"), false, small.now());

    assertThat(small.probes.subList(2, 3)).containsExactly(new Endpoint("a:7051"));
    small.discovery.probed(new Endpoint("a:7051"), false, small.now());
    assertThat(small.probes).hasSize(3);
  }

  @Test
  void probeWithoutResultIsRepeatedInTheNextRound() {
    kill(node, peer);

    node.advanceSeconds(50);

    assertThat(node.probes).containsExactly(peer.internal(), peer.internal());
  }

  private static void forward(DiscoveryFixture to, SimplePeer author, long sequence) {
    to.push(SimplePeer.in(ORG1, "relay"), to.alive(author, 1, sequence).message());
  }

  @Test
  void eachNewerIgnoredHeartbeatCausesOneProbe() {
    kill(node, peer);
    forward(node, peer, 3);
    probed(peer.internal(), false);
    forward(node, peer, 3);
    forward(node, peer, 2);
    assertThat(node.probes).containsExactly(peer.internal());

    forward(node, peer, 4);
    forward(node, peer, 5);
    probed(peer.internal(), true);

    assertThat(node.probes).hasSize(2);
    assertThat(node.requestsTo(peer)).hasSize(1);
  }

  @Test
  void ignoredHeartbeatWaitsForAFreeProbeAndForTheRound() {
    DiscoveryFixture small = DiscoveryFixture.running(Limits.with(limits -> limits.maxProbes = 1));
    kill(small, SimplePeer.in(ORG1, "a"), SimplePeer.in(ORG1, "b"));
    small.advanceSeconds(25);
    kill(small, peer);

    forward(small, peer, 2);
    assertThat(small.probes).hasSize(1);
    small.discovery.probed(new Endpoint("a:7051"), false, small.now());
    small.discovery.probed(new Endpoint("b:7051"), false, small.now());

    assertThat(small.probes)
        .containsExactly(new Endpoint("a:7051"), new Endpoint("b:7051"), peer.internal());
  }

  @Test
  void ignoredHeartbeatDoesNotMakeTheNextRoundSkipMembers() {
    DiscoveryFixture small = DiscoveryFixture.running(Limits.with(limits -> limits.maxProbes = 1));
    SimplePeer middle = SimplePeer.in(ORG1, "b");
    kill(small, SimplePeer.in(ORG1, "a"), middle, SimplePeer.in(ORG1, "c"));
    forward(small, middle, 2);
    small.discovery.probed(middle.internal(), false, small.now());

    small.advanceSeconds(25);

    assertThat(small.probes).containsExactly(middle.internal(), new Endpoint("a:7051"));
  }
}
