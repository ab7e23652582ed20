// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.discovery;

import static dev.hearsay.domain.testing.TestIdentities.ORG1;
import static dev.hearsay.domain.testing.TestIdentities.ORG2;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import dev.hearsay.domain.event.GossipEvent.Rejected;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.trust.MessageCheck.Signer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which alive messages are rejected, and which of them before their signature is verified. */
class AliveHandlerTest {

  private final DiscoveryFixture node = DiscoveryFixture.running();
  private final SimplePeer peer = SimplePeer.in(ORG1, "peer");

  private void assertRejected(Rejection reason) {
    assertThat(node.events(Rejected.class))
        .singleElement()
        .satisfies(rejected -> {
          assertThat(rejected.reason()).isEqualTo(reason);
          assertThat(rejected.source()).isEqualTo(peer.pkiId().toString());
        });
    assertThat(node.alive()).isEmpty();
    assertThat(node.gossiped).isEmpty();
  }

  private void assertRejectedWithoutVerification(Rejection reason) {
    assertRejected(reason);
    assertThat(node.checksAsked).isZero();
  }

  static Stream<Arguments> malformed() {
    return Stream.of(
        row(
            "short PKI-ID",
            Rejection.BAD_PKI_ID_LENGTH,
            a -> a.claiming(new PkiId(zeros(1))).message()),
        row(
            "long PKI-ID",
            Rejection.BAD_PKI_ID_LENGTH,
            a -> a.claiming(new PkiId(zeros(33))).message()),
        endpoint("line break", "host:7051\n"),
        endpoint("NUL", "\u0000"),
        endpoint("DEL", "host\u007f:7051"),
        endpoint("control character beyond ASCII", "host\u0085:7051"),
        endpoint("too long a host name", "h".repeat(400) + ":7051"),
        row(
            "large metadata",
            Rejection.OVERSIZED_MESSAGE,
            a -> a.metadata(zeros(4 * 1024 + 1)).message()),
        row("large signature", Rejection.OVERSIZED_MESSAGE, a -> a.withSignature(zeros(220_000))),
        row("no signature", Rejection.MISSING_SIGNATURE, a -> a.withSignature(Bytes.EMPTY)));
  }

  static Stream<Arguments> forged() {
    PkiId victim = SimplePeer.in(ORG1, "victim").pkiId();
    PeerIdentity nonsense = new PeerIdentity(Bytes.utf8("nonsense"));
    return Stream.of(
        row("wrong signature", Rejection.BAD_SIGNATURE, a -> a.withSignature(Bytes.utf8("forged"))),
        row("PKI-ID of another peer", Rejection.PKI_ID_MISMATCH, a -> a.claiming(victim).message()),
        row("invalid identity", Rejection.INVALID_IDENTITY, a -> a.identity(nonsense).message()));
  }

  private static Arguments row(
      String name, Rejection reason, Function<AliveBuilder, SignedMessage> change) {
    return argumentSet(name, reason, change);
  }

  private static Arguments endpoint(String name, String text) {
    return row(
        "endpoint with " + name, Rejection.MALFORMED_ENDPOINT, a -> a.external(text).message());
  }

  private static Bytes zeros(int length) {
    return Bytes.wrap(new byte[length]);
  }

  @ParameterizedTest
  @MethodSource("malformed")
  void malformedMessageIsRejectedBeforeVerification(
      Rejection reason, Function<AliveBuilder, SignedMessage> change) {
    node.push(peer, change.apply(node.alive(peer, 1, 1)));

    assertRejectedWithoutVerification(reason);
  }

  @ParameterizedTest
  @MethodSource("forged")
  void forgedMessageIsRejectedAndTheGenuineOneAccepted(
      Rejection reason, Function<AliveBuilder, SignedMessage> change) {
    node.push(peer, change.apply(node.alive(peer, 1, 1)));
    assertRejected(reason);
    assertThat(node.identities).containsOnlyKeys(node.self.pkiId());

    node.push(node.alive(peer, 1, 1));

    assertThat(node.alive()).containsExactly("peer");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"host", "host:", ":1", "host:0", "host:65536", "host:port", "a b:1", "::1:7051"})
  void undialableExternalEndpointIsStoredButNeverProbed(String text) {
    node.push(node.alive(peer, 1, 1).external(text).withoutSecret());
    assertThat(node.member(peer).externalEndpoint().text()).isEqualTo(text);

    node.discovery.presumedDead(peer.pkiId(), node.now());
    node.advanceSeconds(26);

    assertThat(node.rejections()).isEmpty();
    assertThat(node.probes).isEmpty();
  }

  @Test
  void messageThatReachesEverySizeLimitIsAccepted() {
    String longest = "h".repeat(MemberEntry.MAX_ENDPOINT_LENGTH);
    int weight = node.alive(peer, 1, 1).external(longest).metadata(zeros(8)).envelope().weight();
    DiscoveryFixture small =
        DiscoveryFixture.running(
            Limits.with(limits -> {
              limits.maxAliveBytes = weight;
              limits.maxMetadataBytes = 8;
            }));
    AliveBuilder largest = small.alive(peer, 1, 1).external(longest).metadata(zeros(8));
    assertThat(largest.envelope().weight()).isEqualTo(weight);

    small.push(largest);

    assertThat(small.alive()).containsExactly("peer");
  }

  @Test
  void ipv6LiteralAndEmptyExternalEndpointAreAccepted() {
    node.push(node.alive(peer, 1, 1).external("[2001:db8::1]:7051").secret("[fe80::1]:7051"));
    assertThat(node.member(peer).preferredEndpoint().host()).isEqualTo("fe80::1");

    node.push(node.alive(peer, 1, 2).external(""));
    assertThat(node.member(peer).externalEndpoint().isNone()).isTrue();
  }

  @Test
  void unknownAuthorWithoutIdentityIsRejectedAndReported() {
    node.push(node.alive(peer, 1, 1).withoutIdentity());

    assertRejectedWithoutVerification(Rejection.UNKNOWN_IDENTITY);
    assertThat(node.unknownAuthors).containsExactly(peer.pkiId());
  }

  @Test
  void storedIdentityOfTheAuthorIsUsed() {
    node.identities.put(peer.pkiId(), peer.identity());

    node.push(node.alive(peer, 1, 1).withoutIdentity());

    assertThat(node.alive()).containsExactly("peer");
  }

  @Test
  void identityInTheMessageIsNotValidatedAgainIfItIsStored() {
    node.identities.put(peer.pkiId(), peer.identity());

    node.receive(peer, node.alive(peer, 1, 1).message());

    assertThat(node.checks.remove().request().signer())
        .isEqualTo(new Signer.Known(peer.identity()));
  }

  @Test
  void identityInTheMessageIsValidatedIfItDiffersFromTheStoredOne() {
    node.identities.put(peer.pkiId(), peer.identity());

    node.push(node.alive(peer, 1, 1).identity(new PeerIdentity(Bytes.utf8("nonsense"))));

    assertRejected(Rejection.INVALID_IDENTITY);
  }

  @Test
  void identityFromTheHandshakeIsStoredForAnIntroductionWithoutOne() {
    node.request(peer, 1, node.alive(peer, 1, 1).withoutIdentity().envelope());

    assertThat(node.identities).containsEntry(peer.pkiId(), peer.identity());
    assertThat(node.alive()).containsExactly("peer");
  }

  @Test
  void identityInTheMessageIsStoredAfterVerification() {
    node.push(node.alive(peer, 1, 1));

    assertThat(node.identities).containsEntry(peer.pkiId(), peer.identity());
  }

  @Test
  void expiredStoredIdentityIsRejectedBeforeVerification() {
    SimplePeer expired = new SimplePeer("peer", ORG1, node.now().wall().minusSeconds(1));
    node.identities.put(expired.pkiId(), expired.identity());

    node.push(node.alive(expired, 1, 1).withoutIdentity());

    assertRejectedWithoutVerification(Rejection.EXPIRED_IDENTITY);
  }

  @Test
  void expiredIdentityInTheMessageIsRejected() {
    SimplePeer expired = new SimplePeer("peer", ORG1, node.now().wall().minusSeconds(1));

    node.push(node.alive(expired, 1, 1));

    assertRejected(Rejection.EXPIRED_IDENTITY);
  }

  @Test
  void identityPurgedDuringVerificationIsNotRestored() {
    node.identities.put(peer.pkiId(), peer.identity());
    SignedMessage alive = node.alive(peer, 1, 1).withoutIdentity().message();
    node.receive(peer, alive);
    node.identities.remove(peer.pkiId());

    node.settle();

    assertRejected(Rejection.UNKNOWN_IDENTITY);
  }

  @Test
  void memberLimitAppliesToEachOrganization() {
    DiscoveryFixture small =
        DiscoveryFixture.running(Limits.with(limits -> limits.maxMembersPerOrg = 1));
    small.push(small.alive(peer, 1, 1));

    small.push(small.alive(SimplePeer.in(ORG1, "second"), 1, 1));
    small.push(small.alive(SimplePeer.in(ORG2, "foreign"), 1, 1));

    assertThat(small.alive()).containsExactly("foreign", "peer");
    assertThat(small.rejections()).containsExactly(Rejection.MEMBERSHIP_FULL);
    assertThat(small.gossiped).hasSize(2);
  }

  @Test
  void fullTableEvictsTheMemberThatDiedFirst() {
    DiscoveryFixture small =
        DiscoveryFixture.running(Limits.with(limits -> limits.maxMembersPerOrg = 2));
    SimplePeer second = SimplePeer.in(ORG1, "second");
    small.push(small.alive(second, 1, 1));
    small.advanceSeconds(1);
    small.push(small.alive(peer, 1, 1));
    small.discovery.presumedDead(peer.pkiId(), small.now());
    small.discovery.presumedDead(second.pkiId(), small.now());

    small.push(small.alive(SimplePeer.in(ORG1, "third"), 1, 1));

    assertThat(small.alive()).containsExactly("third");
    assertThat(small.dead()).containsExactly("peer");
    assertThat(small.forgotten).containsExactly(second.pkiId());
  }

  /** Any member can claim the endpoint of a seed; only the alive one is protected. */
  @Test
  void deadMemberWithTheEndpointOfALiveSeedIsEvictedFromAFullTable() {
    DiscoveryFixture small =
        DiscoveryFixture.running(Limits.with(limits -> limits.maxMembersPerOrg = 2));
    SimplePeer claimant = SimplePeer.in(ORG1, "claimant");
    small.discovery.connect(new Seed.Bootstrap(peer.external()), small.now());
    small.push(small.alive(peer, 1, 1));
    small.push(small.alive(claimant, 1, 1).external(peer.external().text()));
    small.discovery.presumedDead(claimant.pkiId(), small.now());

    small.push(small.alive(SimplePeer.in(ORG1, "third"), 1, 1));

    assertThat(small.alive()).containsExactly("peer", "third");
    assertThat(small.forgotten).containsExactly(claimant.pkiId());
  }

  @Test
  void deadSeedIsNotEvicted() {
    DiscoveryFixture small =
        DiscoveryFixture.running(Limits.with(limits -> limits.maxMembersPerOrg = 1));
    small.discovery.connect(new Seed.Bootstrap(peer.external()), small.now());
    small.push(small.alive(peer, 1, 1));
    small.discovery.presumedDead(peer.pkiId(), small.now());

    small.push(small.alive(SimplePeer.in(ORG1, "second"), 1, 1));

    assertThat(small.dead()).containsExactly("peer");
    assertThat(small.rejections()).containsExactly(Rejection.MEMBERSHIP_FULL);
  }

  @Test
  void deadSeedIsNotEvictedBecauseMembersAtOtherEndpointsAreAlive() {
    DiscoveryFixture small =
        DiscoveryFixture.running(Limits.with(limits -> limits.maxMembersPerOrg = 2));
    small.discovery.connect(new Seed.Bootstrap(peer.external()), small.now());
    small.push(small.alive(peer, 1, 1));
    small.push(small.alive(SimplePeer.in(ORG1, "second"), 1, 1));
    small.discovery.presumedDead(peer.pkiId(), small.now());

    small.push(small.alive(SimplePeer.in(ORG1, "third"), 1, 1));

    assertThat(small.dead()).containsExactly("peer");
    assertThat(small.rejections()).containsExactly(Rejection.MEMBERSHIP_FULL);
  }

  @Test
  void contentOfOtherComponentsIsAnIllegalArgument() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> node.receive(peer, 0, new Content.Empty()))
        .withMessageContaining("Empty");
  }
}
