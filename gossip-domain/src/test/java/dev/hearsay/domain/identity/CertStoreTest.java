// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.identity;

import static dev.hearsay.domain.testing.TestIdentities.ORG1;
import static dev.hearsay.domain.testing.TestIdentities.ORG2;
import static dev.hearsay.domain.testing.TestIdentities.ORG3;
import static dev.hearsay.domain.testing.TestIdentities.peer;
import static dev.hearsay.domain.testing.TestIdentities.pki;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.event.GossipEvent.PurgeCause;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.identity.CertStoreFixture.Node;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.PullType;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.pull.PullSettings;
import dev.hearsay.domain.trust.MessageCheck;
import dev.hearsay.domain.trust.MessageVerifier;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** How identities spread by pull (identities §9). */
class CertStoreTest {

  private static final Duration INTERVAL = Duration.ofSeconds(4);
  private static final Duration EXCHANGE = Duration.ofMillis(100);
  private static final Instant SOON = Instant.parse("2026-01-01T00:01:00Z");

  private final CertStoreFixture fixture = new CertStoreFixture();

  private Node node(String name, OrgId org) {
    return fixture.node(peer(name, org));
  }

  private void advance(Duration duration) {
    fixture.time.advance(duration);
  }

  // ---- distribution

  @Test
  void nodeOffersItsOwnAndPulledIdentities() {
    Node a = node("a", ORG1);
    Node b = node("b", ORG1);
    Node c = node("c", ORG1);
    a.knows(b).started();
    b.knows(c).started();
    advance(INTERVAL.plus(EXCHANGE));
    assertThat(b.store.offered()).containsExactly(pki("b"), pki("c"));
    assertThat(b.mapper.peek(pki("c"))).contains(peer("c", ORG1));

    advance(INTERVAL);
    assertThat(a.store.offered()).containsExactlyInAnyOrder(pki("a"), pki("b"), pki("c"));
    assertThat(a.mapper.peek(pki("c"))).contains(peer("c", ORG1));
    assertThat(a.events.rejections()).isEmpty();
  }

  @Test
  void identitiesAreServedWithTheirOriginalBytes() {
    Node a = node("a", ORG1);
    Node b = node("b", ORG1).knows(a).started();
    advance(INTERVAL.plus(EXCHANGE));

    assertThat(b.servedIdentity(pki("a"))).isEqualTo(a.servedIdentity(pki("a")));
  }

  @Test
  void identityFromAnotherSourceIsPulledBeforeItIsOffered() {
    Node a = node("a", ORG1);
    Node b = node("b", ORG1).knows(a);
    b.mapper.put(peer("a", ORG1), fixture.time.now());
    assertThat(b.store.offered()).containsExactly(pki("b"));

    b.started();
    advance(INTERVAL.plus(EXCHANGE));
    assertThat(b.store.offered()).containsExactly(pki("b"), pki("a"));
    assertThat(b.crypto.validations()).as("known identity is not validated again").isZero();
  }

  @Test
  void storedIdentityIsNotPulledAgain() {
    Node a = node("a", ORG1);
    node("b", ORG1).knows(a).started();
    advance(INTERVAL.multipliedBy(3).plus(EXCHANGE));

    assertThat(fixture.sent(Content.GossipHello.class)).hasSize(3);
    assertThat(fixture.sent(Content.DataRequest.class)).hasSize(1);
  }

  @Test
  void removedIdentityIsNotOfferedAndMayBePulledAgain() {
    Node a = node("a", ORG1);
    Node b = node("b", ORG1).knows(a).started();
    advance(INTERVAL.plus(EXCHANGE));
    b.mapper.purge(pki("a"), PurgeCause.UNUSED, fixture.time.now());
    assertThat(b.store.offered()).containsExactly(pki("b"));

    advance(INTERVAL);
    assertThat(b.store.offered()).containsExactly(pki("b"), pki("a"));
  }

  @Test
  void identityOfAnUnknownAuthorIsPulledAtOnce() {
    Node a = node("a", ORG1);
    Node b = node("b", ORG1).knows(a).started();
    b.store.requestSoon(pki("a"), fixture.time.now());
    advance(EXCHANGE);

    assertThat(b.mapper.peek(pki("a"))).isPresent();
  }

  @Test
  void senderOfAMessageByAnUnknownAuthorIsPreferred() {
    Node provider = node("provider", ORG2).knowsMember("unknownPeer.example:7051", "unknownPeer");
    provider.stores(peer("unknownPeer", ORG2));
    Node b = node("b", ORG1).knows(provider).started();
    IntStream.range(0, 40).forEach(i -> b.knowsMember("other.example:7051", "other" + i));

    b.store.requestFrom(pki("provider"), pki("unknownPeer"), fixture.time.now());
    advance(EXCHANGE.plus(PullSettings.defaults().digestWaitTime()));

    assertThat(b.mapper.peek(pki("unknownPeer"))).isPresent();
  }

  @Test
  void emptyOrKnownPkiIdStartsNoPull() {
    Node a = node("a", ORG1);
    Node b = node("b", ORG1).knows(a).started();
    b.store.requestSoon(pki("b"), fixture.time.now());
    b.store.requestSoon(PkiId.NONE, fixture.time.now());
    advance(EXCHANGE);

    assertThat(fixture.sent(Content.GossipHello.class)).isEmpty();
  }

  @Test
  void onlyTheIdentityMessageOfThisNodeIsAcceptedAsItsOwn() {
    Node a = node("a", ORG1);
    Node b = node("b", ORG1);

    assertThatIllegalArgumentException()
        .isThrownBy(() -> a.store.putOwn(b.identityMessage(), fixture.time.now()));
    assertThatIllegalArgumentException()
        .isThrownBy(() ->
            a.store.putOwn(fixture.signed(pki("a"), new Content.Empty()), fixture.time.now()));
  }

  // ---- invalid items

  /**
   * A node that has requested these identities from a malicious peer, whose own answers are lost.
   */
  private Node victimAsking(Node malicious, PkiId... names) {
    Node requester = node("requester", ORG1).knows(malicious).started();
    fixture.lost = message -> true;
    advance(INTERVAL);
    List<Bytes> digests = List.of(names).stream().map(PkiId::value).toList();
    requester.receive(
        malicious, new Content.DataDigest(fixture.lastNonce(), digests, PullType.IDENTITY));
    return requester;
  }

  private void answer(Node requester, Node malicious, Envelope... items) {
    requester.receive(
        malicious, new Content.DataUpdate(fixture.lastNonce(), List.of(items), PullType.IDENTITY));
    advance(EXCHANGE);
  }

  private static Content.PeerIdentityMessage identityContent(
      PkiId claimed, ValidatedIdentity identity) {
    return new Content.PeerIdentityMessage(claimed, identity.identity(), Bytes.EMPTY);
  }

  @Test
  void invalidItemsAreRejectedAndTheOthersAreStored() {
    Node malicious = node("malicious", ORG1);
    Node good = node("good", ORG1);
    Node requester = victimAsking(malicious, pki("x"), pki("y"), pki("z"), pki("good"));
    SignedMessage forged = fixture.forged(identityContent(pki("x"), peer("x", ORG1)));
    answer(
        requester,
        malicious,
        Envelope.unsigned(Bytes.utf8("garbage")),
        fixture.signed(pki("malicious"), new Content.Empty()).envelope(),
        forged.envelope(),
        good.identityMessage().envelope());

    assertThat(requester.store.offered()).containsExactly(pki("requester"), pki("good"));
    assertThat(requester.events.rejections())
        .containsExactly(
            Rejection.MALFORMED_MESSAGE, Rejection.UNEXPECTED_ELEMENT, Rejection.BAD_SIGNATURE);
    assertThat(requester.events.of(GossipEvent.Rejected.class).getFirst().detail())
        .isEqualTo("MALFORMED: never encoded");
    assertThat(requester.mapper.peek(pki("x"))).isEmpty();
  }

  @Test
  void knownItemIsNotDecodedAgain() {
    Node b = node("b", ORG1);
    Node a = victimAsking(b, pki("b"), pki("x"));
    Envelope identityMessage = b.identityMessage().envelope();
    answer(a, b, identityMessage);
    answer(a, b, identityMessage);

    assertThat(a.store.offered()).containsExactly(pki("requester"), pki("b"));
    assertThat(fixture.codec.decodings()).isEqualTo(1);
  }

  @Test
  void identityWithThePkiIdOfAnotherPeerIsRejected() {
    Node malicious = node("malicious", ORG1);
    Node requester = victimAsking(malicious, pki("x"));
    answer(
        requester,
        malicious,
        fixture
            .signed(pki("malicious"), identityContent(pki("x"), peer("malicious", ORG1)))
            .envelope());

    assertThat(requester.events.rejections()).containsExactly(Rejection.PKI_ID_MISMATCH);
    assertThat(requester.store.offered()).containsExactly(pki("requester"));
  }

  @Test
  void identityThatWasNotRequestedIsRejectedBeforeVerification() {
    Node malicious = node("malicious", ORG1);
    Node requester = victimAsking(malicious, pki("x"));
    answer(requester, malicious, malicious.identityMessage().envelope());

    assertThat(requester.events.rejections()).containsExactly(Rejection.UNEXPECTED_ELEMENT);
    assertThat(requester.crypto.validations()).isZero();
  }

  @Test
  void identityOfAnUntrustedOrganizationIsRejected() {
    Node malicious = node("malicious", ORG1);
    Node requester = victimAsking(malicious, pki("x"));
    ValidatedIdentity foreign = peer("x", ORG3);
    answer(
        requester,
        malicious,
        fixture.signed(pki("x"), identityContent(pki("x"), foreign)).envelope());

    assertThat(requester.events.rejections()).containsExactly(Rejection.FOREIGN_IDENTITY);
  }

  @Test
  void expiredIdentityIsRejectedAndNotPulledAgain() {
    Node keeper = node("keeper", ORG1);
    Node old = fixture.node(peer("old", ORG1, SOON));
    keeper.knows(old).started();
    advance(INTERVAL.plus(EXCHANGE));
    assertThat(keeper.store.offered()).contains(pki("old"));
    Envelope identityMessage = keeper.servedIdentity(pki("old"));
    advance(Duration.ofMinutes(2));
    assertThat(keeper.store.offered()).doesNotContain(pki("old"));

    Node requester = victimAsking(keeper, pki("old"));
    answer(requester, keeper, identityMessage);
    assertThat(requester.events.rejections()).containsExactly(Rejection.EXPIRED_IDENTITY);

    advance(INTERVAL);
    int requests = fixture.sent(Content.DataRequest.class).size();
    requester.receive(
        keeper,
        new Content.DataDigest(
            fixture.lastNonce(), List.of(pki("old").value()), PullType.IDENTITY));
    assertThat(fixture.sent(Content.DataRequest.class)).hasSize(requests);
  }

  @Test
  void identityThatExpiresDuringVerificationIsNeitherOfferedNorPulledAgain() {
    Node node = node("node", ORG1).knows(node("other", ORG1)).started();
    ValidatedIdentity old = peer("old", ORG1, SOON);
    MessageCheck check =
        new MessageCheck(
            fixture.identityMessage(old), old.pkiId(), new MessageCheck.Signer.Known(old));
    var passed = new MessageVerifier(node.crypto, fixture.codec).verify(check, SOON, false);
    fixture.time.jumpWall(Duration.ofHours(1));

    node.store.verified(old.pkiId(), pki("other"), passed, fixture.time.now());
    node.store.requestSoon(old.pkiId(), fixture.time.now());
    advance(INTERVAL.dividedBy(2));

    assertThat(node.store.offered()).containsExactly(pki("node"));
    assertThat(node.events.rejections()).containsExactly(Rejection.EXPIRED_IDENTITY);
    assertThat(fixture.sent).isEmpty();
  }

  @Test
  void nothingIsPulledAfterStop() {
    Node node = node("node", ORG1).knows(node("other", ORG1)).started();

    node.store.stop();
    advance(INTERVAL.multipliedBy(2));

    assertThat(fixture.sent).isEmpty();
  }

  @Test
  void oversizedIdentityMessageIsRejectedBeforeDecoding() {
    Node malicious = node("malicious", ORG1);
    Node requester = victimAsking(malicious, pki("x"));
    answer(
        requester,
        malicious,
        Envelope.unsigned(Bytes.wrap(new byte[PeerIdentity.MAX_MESSAGE_BYTES + 1])));

    assertThat(requester.events.rejections()).containsExactly(Rejection.OVERSIZED_MESSAGE);
  }

  @Test
  void invalidPkiIdInADigestIsRejected() {
    Node malicious = node("malicious", ORG1);
    Node requester = victimAsking(malicious, new PkiId(Bytes.utf8("short")));

    assertThat(requester.events.rejections()).containsExactly(Rejection.BAD_PKI_ID_LENGTH);
    assertThat(fixture.sent(Content.DataRequest.class)).isEmpty();
  }

  @Test
  void identityBeyondTheItemLimitIsRejected() {
    Node small = fixture.node(peer("small", ORG1), 1);
    small.knows(node("a", ORG1)).knows(node("b", ORG1)).started();
    advance(INTERVAL.plus(EXCHANGE));

    assertThat(small.store.offered()).hasSize(2).startsWith(pki("small"));
    assertThat(small.events.rejections()).contains(Rejection.MEMBERSHIP_FULL);
  }

  // ---- disclosure (identities §9.3)

  /** What {@code requester} is offered by a node of Org1 that stores one peer of each kind. */
  private List<String> offeredTo(ValidatedIdentity requester, String ownExternalEndpoint) {
    Node asked = fixture.node(peer("asked", ORG1)).withExternalEndpoint(ownExternalEndpoint);
    asked.stores(peer("open1", ORG1)).stores(peer("open2", ORG2)).stores(peer("open3", ORG3));
    asked.stores(peer("hidden1", ORG1)).stores(peer("hidden2", ORG2)).stores(peer("dead", ORG1));
    asked
        .knowsMember("open1:1", "open1")
        .knowsMember("open2:1", "open2")
        .knowsMember("o:3", "open3");
    asked.knowsMember("", "hidden1").knowsMember("", "hidden2");
    asked.receive(
        fixture.node(requester), new Content.GossipHello(1, Bytes.EMPTY, PullType.IDENTITY));
    return fixture.sent(Content.DataDigest.class).stream()
        .flatMap(digest -> digest.digests().stream())
        .map(name -> name.toUtf8().trim())
        .sorted()
        .toList();
  }

  @Test
  void requesterOfTheOwnOrganizationIsOfferedAll() {
    assertThat(offeredTo(peer("r", ORG1), ""))
        .containsExactly("asked", "dead", "hidden1", "hidden2", "open1", "open2", "open3");
  }

  @Test
  void foreignRequesterIsOfferedBothOrganizationsWithExternalEndpoints() {
    assertThat(offeredTo(peer("r", ORG2), "asked:1")).containsExactly("asked", "open1", "open2");
  }

  @Test
  void nodeWithoutExternalEndpointDoesNotOfferItselfToOtherOrganizations() {
    assertThat(offeredTo(peer("r", ORG2), "")).containsExactly("open1", "open2");
  }

  @Test
  void identityThatIsNotOfferedIsNotServed() {
    Node asked = node("asked", ORG1).withExternalEndpoint("asked:1");
    asked.stores(peer("hidden1", ORG1)).knowsMember("", "hidden1");
    Node foreign = node("foreign", ORG2);
    asked.receive(foreign, new Content.GossipHello(1, Bytes.EMPTY, PullType.IDENTITY));
    asked.receive(
        foreign,
        new Content.DataRequest(
            1, List.of(pki("hidden1").value(), pki("asked").value()), PullType.IDENTITY));

    assertThat(fixture.sent(Content.DataUpdate.class).getFirst().data())
        .containsExactly(asked.servedIdentity(pki("asked")));
  }

  @Test
  void expiredIdentityIsNotOffered() {
    Node asked = node("asked", ORG1);
    asked.stores(peer("old", ORG1, SOON));
    fixture.time.jumpWall(Duration.ofHours(1));
    asked.receive(node("r", ORG1), new Content.GossipHello(1, Bytes.EMPTY, PullType.IDENTITY));

    assertThat(fixture.sent(Content.DataDigest.class).getFirst().digests())
        .containsExactly(pki("asked").value());
  }
}
