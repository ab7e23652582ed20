// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.identity;

import static dev.hearsay.domain.testing.TestIdentities.ORG1;
import static dev.hearsay.domain.testing.TestIdentities.ORG2;
import static dev.hearsay.domain.testing.TestIdentities.peer;
import static dev.hearsay.domain.testing.TestIdentities.pki;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Fingerprint;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.identity.CertStoreFixture.Node;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.PullType;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Peers with the same identities do not send each other their names. */
class IdentityOffersTest {

  private static final Duration INTERVAL = Duration.ofSeconds(4);

  private final CertStoreFixture fixture = new CertStoreFixture();
  private final Node a = fixture.node(peer("a", ORG1)).withExternalEndpoint("a:1");
  private final Node b = fixture.node(peer("b", ORG1)).withExternalEndpoint("b:1");

  /** What {@code asked} offers to a peer of Org1 that has the identities of {@code known}. */
  private static List<Bytes> offer(CertStoreFixture fixture, Node asked, PkiId... known) {
    Bytes hint = Fingerprint.of(List.of(known));
    asked.receive(
        fixture.node(peer("r", ORG1)), new Content.GossipHello(7, hint, PullType.IDENTITY));
    return fixture.sent(Content.DataDigest.class).getLast().digests();
  }

  private List<Bytes> offer(Node asked, PkiId... known) {
    return offer(fixture, asked, known);
  }

  @Test
  void requesterWithTheSameIdentitiesIsOfferedNone() {
    a.stores(peer("x", ORG1)).stores(peer("y", ORG2));

    assertThat(offer(a, pki("a"), pki("x"), pki("y"))).isEmpty();
    assertThat(offer(a, pki("a"), pki("x"))).hasSize(3);
  }

  @Test
  void identityOfAForgottenMemberIsNeitherOfferedNorServed() {
    a.stores(peer("x", ORG1)).stores(peer("y", ORG1));
    assertThat(offer(a)).hasSize(3);

    a.forgets(pki("x"));

    assertThat(offer(a)).containsExactly(pki("a").value(), pki("y").value());
    a.receive(
        fixture.node(peer("r", ORG1)),
        new Content.DataRequest(7, List.of(pki("x").value(), pki("y").value()), PullType.IDENTITY));
    assertThat(fixture.sent(Content.DataUpdate.class).getLast().data()).hasSize(1);
  }

  @Test
  void offerChangesWhenIdentitiesAreAddedOrRemoved() {
    a.stores(peer("x", ORG1));
    assertThat(offer(a, pki("a"), pki("x"))).isEmpty();

    a.stores(peer("y", ORG1));
    assertThat(offer(a, pki("a"), pki("x"))).hasSize(3);

    a.store.remove(pki("y"));
    assertThat(offer(a, pki("a"), pki("x"))).isEmpty();
  }

  @Test
  void expiredIdentityIsNoLongerOffered() {
    a.stores(peer("x", ORG1)).stores(peer("old", ORG1, Instant.parse("2026-01-01T00:01:00Z")));
    assertThat(offer(a, pki("a"))).hasSize(3);

    fixture.time.advance(Duration.ofMinutes(2));

    assertThat(offer(a, pki("a"))).containsExactly(pki("a").value(), pki("x").value());
  }

  @Test
  void identityIsOfferedAgainWhenTheClockIsCorrected() {
    Node asker = fixture.node(peer("r", ORG1));
    Content hello = new Content.GossipHello(7, Bytes.EMPTY, PullType.IDENTITY);
    Instant end = Instant.parse("2026-01-01T00:01:00Z");
    a.stores(peer("x", ORG1, end));

    a.receive(asker, hello, end.plusSeconds(1));
    assertThat(fixture.sent(Content.DataDigest.class).getLast().digests()).hasSize(1);

    a.receive(asker, hello, end.minusSeconds(1));
    assertThat(fixture.sent(Content.DataDigest.class).getLast().digests()).hasSize(2);
  }

  @Test
  void synchronizedPeersOfferNothing() {
    Node c = fixture.node(peer("c", ORG2)).withExternalEndpoint("c:1");
    a.knowsMember("b:1", "b").knowsMember("c:1", "c").started();
    b.knowsMember("a:1", "a").knowsMember("c:1", "c").started();
    c.knowsMember("a:1", "a").knowsMember("b:1", "b").started();
    fixture.time.advance(INTERVAL.multipliedBy(3));
    assertThat(List.of(a, b, c)).allSatisfy(node -> assertThat(node.store.offered()).hasSize(3));
    int before = fixture.sent(Content.DataDigest.class).size();

    fixture.time.advance(INTERVAL.multipliedBy(2));

    assertThat(fixture.sent(Content.DataDigest.class).stream().skip(before))
        .hasSize(12)
        .allSatisfy(digest -> assertThat(digest.digests()).isEmpty());
  }

  @Test
  void peerWithUnknownIdentityGetsNoFingerprint() {
    a.knowsMember("unknownPeer:1", "unknownPeer").started();

    fixture.time.advance(INTERVAL);

    assertThat(fixture.sent(Content.GossipHello.class))
        .singleElement()
        .satisfies(hello -> assertThat(hello.metadata().isEmpty()).isTrue());
  }

  @Test
  void fingerprintForAnotherOrganizationOmitsHiddenMembers() {
    Node foreign = fixture.node(peer("foreign", ORG2));
    a.stores(peer("x", ORG1)).knowsMember("x:1", "x");
    Bytes known = Fingerprint.of(List.of(pki("a"), pki("x")));
    a.receive(foreign, new Content.GossipHello(1, known, PullType.IDENTITY));
    assertThat(fixture.sent(Content.DataDigest.class).getLast().digests()).isEmpty();

    a.knowsMember("", "x");
    a.receive(foreign, new Content.GossipHello(2, known, PullType.IDENTITY));

    assertThat(fixture.sent(Content.DataDigest.class).getLast().digests())
        .containsExactly(pki("a").value());
  }
}
