// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.discovery;

import static dev.hearsay.domain.testing.TestIdentities.ORG1;
import static dev.hearsay.domain.testing.TestIdentities.ORG2;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.Fingerprint;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content.MembershipRequest;
import dev.hearsay.domain.message.Content.MembershipResponse;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.testing.TestIdentities;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Peers that know the same members do not send them to each other. */
class MembershipFingerprintsTest {

  private final DiscoveryFixture node = DiscoveryFixture.running();
  private final SimplePeer peer = SimplePeer.in(ORG1, "peer");
  private final SimplePeer other = SimplePeer.in(ORG1, "other");
  private final SimplePeer foreignPeer = SimplePeer.in(ORG2, "foreignPeer");

  private static Bytes fingerprint(SimplePeer... peers) {
    List<PkiId> names = Stream.of(peers).map(SimplePeer::pkiId).toList();
    return Fingerprint.of(names);
  }

  /** The response to a request with this fingerprint. */
  private MembershipResponse answerTo(SimplePeer requester, Bytes known) {
    node.sent.clear();
    node.receive(
        requester,
        1,
        new MembershipRequest(node.alive(requester, 1, 1).envelope(), List.of(known)));
    node.settle();
    return node.responseTo(requester);
  }

  private MembershipRequest lastRequestTo(SimplePeer member) {
    return (MembershipRequest) node.requestsTo(member).getLast().message().content();
  }

  // ---- responses

  @Test
  void requesterWithTheSameMembersGetsOnlyThisNode() {
    node.push(node.alive(other, 1, 1));

    assertThat(answerTo(peer, fingerprint(node.self, peer, other)).alive())
        .singleElement()
        .satisfies(own -> assertThat(node.read(own).author()).isEqualTo(node.self.pkiId()));
  }

  @Test
  void requesterWithOtherMembersGetsAll() {
    node.push(node.alive(other, 1, 1));

    assertThat(answerTo(peer, fingerprint(node.self, peer)).alive()).hasSize(3);
    assertThat(answerTo(peer, Bytes.utf8("anything")).alive()).hasSize(3);
  }

  @Test
  void requesterOfAnEarlierIncarnationGetsItsNewerMessage() {
    Envelope newer = node.alive(peer, 2, 1).envelope();
    node.push(node.alive(peer, 2, 1));

    assertThat(answerTo(peer, fingerprint(node.self, peer)).alive()).hasSize(2).contains(newer);
  }

  @Test
  void deadMembersAreAlwaysSent() {
    node.push(node.alive(other, 1, 1));
    node.discovery.presumedDead(other.pkiId(), node.now());

    MembershipResponse answer = answerTo(peer, fingerprint(node.self, peer));

    assertThat(answer.alive()).hasSize(1);
    assertThat(answer.dead()).hasSize(1);
  }

  @Test
  void fingerprintForAnotherOrganizationOmitsHiddenMembers() {
    node.push(node.alive(other, 1, 1));
    node.push(node.alive(peer, 1, 1).external(""));
    node.push(node.alive(SimplePeer.in(TestIdentities.ORG3, "third"), 1, 1));

    assertThat(answerTo(foreignPeer, fingerprint(node.self, foreignPeer, other)).alive())
        .hasSize(1);

    node.push(node.alive(peer, 1, 2));
    assertThat(answerTo(foreignPeer, fingerprint(node.self, foreignPeer, other)).alive())
        .hasSize(4);
    assertThat(answerTo(foreignPeer, fingerprint(node.self, foreignPeer, other, peer)).alive())
        .hasSize(1);
  }

  // ---- requests

  @Test
  void requestContainsTheFingerprintOfTheKnownMembers() {
    node.push(node.alive(peer, 1, 1));
    node.pushAndWait(node.alive(foreignPeer, 1, 1), 1);

    assertThat(lastRequestTo(peer).known()).containsExactly(fingerprint(node.self, peer));
    assertThat(lastRequestTo(foreignPeer).known())
        .containsExactly(fingerprint(node.self, peer, foreignPeer));
  }

  @Test
  void requestHasNoFingerprintWhileAMemberIsSilent() {
    node.push(node.alive(peer, 1, 1));
    node.push(node.alive(other, 1, 1));
    for (int second = 1; second <= 16; second++) {
      node.push(node.alive(peer, 2, second));
      node.advanceSeconds(1);
    }

    assertThat(lastRequestTo(peer).known()).isEmpty();
  }

  // ---- network

  @Test
  void convergedNetworkSendsNoMembers() {
    DiscoveryNetwork network = new DiscoveryNetwork(DiscoverySettings.defaults());
    Seed first = new Seed.Bootstrap(new Endpoint("a0:7051"));
    Seed anchor = new Seed.Anchor(new Endpoint("a0.example.com:7051"), ORG1);
    for (int i = 0; i < 3; i++) {
      network.start(ORG1, "a" + i, first);
      network.start(ORG2, "b" + i, anchor, new Seed.Bootstrap(new Endpoint("b0:7051")));
    }
    network.start(SimplePeer.in(ORG1, "hidden"), Endpoint.NONE, first);
    network.advanceSeconds(30);
    assertThat(network.membersNamed).isPositive();

    network.membersNamed = 0;
    network.advanceSeconds(60);

    assertThat(network.membersNamed).isZero();
  }
}
