// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.discovery;

import static dev.hearsay.domain.testing.TestIdentities.ORG1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.hearsay.domain.event.GossipEvent.SigningFailed;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content.AliveMessage;
import dev.hearsay.domain.message.Content.MembershipRequest;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Tag;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** When alive messages are created, and what they contain. */
class HeartbeatPublisherTest {

  private final DiscoveryFixture node = DiscoveryFixture.running();
  private final SimplePeer peer = SimplePeer.in(ORG1, "peer");

  /** The own alive messages that were pushed. */
  private List<AliveMessage> heartbeats() {
    return node.gossiped.stream()
        .filter(each -> each.from().equals(PkiId.NONE))
        .map(each -> (AliveMessage) each.message().content())
        .toList();
  }

  private void keepAlive(SimplePeer member, int seconds) {
    for (int second = 0; second < seconds; second++) {
      node.push(node.alive(member, 10, second + 1));
      node.advanceSeconds(1);
    }
  }

  @Test
  void nothingIsSentWithoutAliveMembers() {
    node.advanceSeconds(60);

    assertThat(node.signaturesAsked).isZero();
    assertThat(node.gossiped).isEmpty();
    assertThat(node.sent).isEmpty();
  }

  @Test
  void firstMemberCausesTwoEarlyHeartbeats() {
    keepAlive(peer, 1);
    assertThat(heartbeats()).hasSize(2);

    keepAlive(peer, 20);
    assertThat(heartbeats()).hasSize(6);
  }

  @Test
  void furtherMembersCauseNoEarlyHeartbeat() {
    keepAlive(peer, 1);

    node.push(node.alive(SimplePeer.in(ORG1, "second"), 1, 1));
    node.advanceSeconds(1);

    assertThat(heartbeats()).hasSize(2);
  }

  @Test
  void heartbeatContainsPkiIdEndpointAndSecret() {
    keepAlive(peer, 1);

    DiscoveryFixture.Gossiped pushed = node.gossiped.getLast();
    GossipMessage message = pushed.message().message();
    AliveMessage alive = heartbeats().getFirst();
    assertThat(message.tag()).isEqualTo(Tag.EMPTY);
    assertThat(message.nonce()).isZero();
    assertThat(alive.author()).isEqualTo(node.self.pkiId());
    assertThat(alive.membership().externalEndpoint().text()).isEqualTo("self.example.com:7051");
    assertThat(pushed.message().envelope().secret()).isPresent();
  }

  @Test
  void incarnationIsTheStartTimeInNanoseconds() {
    DiscoveryFixture fresh = DiscoveryFixture.running();
    long start = fresh.now().wallNanos();
    fresh.push(fresh.alive(peer, 1, 1));
    fresh.advanceSeconds(1);

    assertThat(fresh.read(fresh.discovery.self().envelope()).time().incarnation()).isEqualTo(start);
  }

  @Test
  void sequenceGrowsWithEveryAliveMessage() {
    keepAlive(peer, 30);
    node.request(peer, 1, node.alive(peer, 99, 1).envelope());
    List<Long> sequences = new ArrayList<>();
    node.gossiped.stream()
        .filter(each -> each.from().equals(PkiId.NONE))
        .forEach(each -> sequences.add(node.read(each.message().envelope()).time().sequence()));

    assertThat(sequences).isSorted().doesNotHaveDuplicates();
    assertThat(sequences.getFirst()).isPositive();
  }

  @Test
  void identityIsPublishedDuringTheFirstTenSecondsOnly() {
    PeerIdentity identity = node.self.identity().identity();

    keepAlive(peer, 16);

    assertThat(heartbeats())
        .extracting(AliveMessage::identity)
        .containsExactly(identity, identity, identity, PeerIdentity.NONE, PeerIdentity.NONE);
  }

  @Test
  void nodeThatFindsItsFirstPeerLateStillPublishesItsIdentity() {
    node.advanceSeconds(60);

    keepAlive(peer, 16);

    assertThat(heartbeats())
        .extracting(AliveMessage::identity)
        .startsWith(node.self.identity().identity())
        .endsWith(PeerIdentity.NONE);
  }

  @Test
  void failedSignatureSkipsOneHeartbeat() {
    keepAlive(peer, 1);
    node.keyWorks = false;
    keepAlive(peer, 5);
    assertThat(heartbeats()).hasSize(2);
    assertThat(node.events(SigningFailed.class)).isNotEmpty();

    node.keyWorks = true;
    node.pushAndWait(node.alive(peer, 11, 1), 5);

    assertThat(heartbeats()).hasSize(3);
  }

  @Test
  void changedMetadataIsPartOfTheNextHeartbeat() {
    keepAlive(peer, 1);
    int sent = node.gossiped.size();

    node.discovery.updateMetadata(Bytes.utf8("changed"), node.now());
    assertThat(node.gossiped).hasSize(sent);
    node.pushAndWait(node.alive(peer, 11, 1), 5);

    assertThat(heartbeats().getLast().membership().metadata()).isEqualTo(Bytes.utf8("changed"));
    assertThat(node.discovery.self().metadata()).isEqualTo(Bytes.utf8("changed"));
  }

  @Test
  void changedMetadataIsPushedTwiceWithinHalfASecond() {
    keepAlive(peer, 1);
    int sent = heartbeats().size();

    node.discovery.updateMetadata(Bytes.EMPTY, node.now());
    node.advance(Duration.ofMillis(500));
    assertThat(heartbeats()).as("nothing has changed").hasSize(sent);
    node.discovery.updateMetadata(Bytes.utf8("changed"), node.now());
    node.advance(Duration.ofMillis(500));

    assertThat(heartbeats().subList(sent, heartbeats().size()))
        .extracting(heartbeat -> heartbeat.membership().metadata())
        .containsExactly(Bytes.utf8("changed"), Bytes.utf8("changed"));
  }

  @Test
  void updatesInALoopAtMostDoubleTheHeartbeats() {
    keepAlive(peer, 1);
    int sent = heartbeats().size();

    for (int update = 0; update < 1_000; update++) {
      node.push(node.alive(peer, 11, update + 1));
      node.discovery.updateMetadata(Bytes.utf8("update " + update), node.now());
      node.advance(Duration.ofMillis(100));
    }

    assertThat(heartbeats().size() - sent).as("in 20 intervals").isBetween(20, 40);
  }

  @Test
  void oversizedMetadataIsAnIllegalArgument() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> node.discovery.updateMetadata(Bytes.wrap(new byte[4097]), node.now()))
        .withMessage("metadata of 4097 bytes; maxMetadataBytes is 4096");
  }

  @Test
  void heartbeatIsSentEvenIfTheLimitOfWaitingRequestsIsReached() {
    DiscoveryFixture small = DiscoveryFixture.running(Limits.with(limits -> limits.maxWaiting = 1));
    MembershipRequest request =
        new MembershipRequest(small.alive(peer, 1, 1).envelope(), List.of());
    small.receive(peer, 1, request);
    small.check(small.checks.remove());
    assertThat(small.signings).hasSize(1);

    small.discovery.timer(new DiscoveryTimer.HeartbeatDue(), small.now());
    small.settle();

    assertThat(small.responsesTo(peer)).hasSize(1);
    assertThat(small.gossiped).hasSize(1);
  }

  @Test
  void secondStartIsAnIllegalState() {
    assertThatIllegalStateException().isThrownBy(() -> node.discovery.start(node.now()));
  }
}
