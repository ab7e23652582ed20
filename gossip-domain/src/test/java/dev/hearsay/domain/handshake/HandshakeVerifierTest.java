// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.handshake;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import dev.hearsay.domain.handshake.HandshakeResult.Accepted;
import dev.hearsay.domain.handshake.HandshakeResult.Rejected;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Content.ConnEstablish;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SecretEnvelope;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.message.Tag;
import dev.hearsay.domain.port.LinkInfo;
import dev.hearsay.domain.testing.FakeCodec;
import dev.hearsay.domain.testing.FakeCrypto;
import dev.hearsay.domain.testing.TestIdentities;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

@TestInstance(Lifecycle.PER_CLASS)
class HandshakeVerifierTest {

  private static final ValidatedIdentity SELF = TestIdentities.peer("me", TestIdentities.ORG1);
  private static final ValidatedIdentity ANN = TestIdentities.peer("ann", TestIdentities.ORG1);
  private static final Bytes HASH = Bytes.utf8("certificate of ann");
  private static final LinkInfo TLS = new LinkInfo(true, Bytes.utf8("own"), HASH, "10.0.0.1:1");
  private static final LinkInfo PLAIN = new LinkInfo(false, Bytes.EMPTY, Bytes.EMPTY, "10.0.0.1:1");
  private static final Instant WALL = Instant.parse("2026-01-01T00:00:00Z");

  private final FakeCodec codec = new FakeCodec();
  private final HandshakeVerifier verifier =
      new HandshakeVerifier(new FakeCrypto(SELF, TestIdentities.ORG1, TestIdentities.ORG2));

  private SignedMessage signed(ValidatedIdentity author, Content content) {
    GossipMessage message = GossipMessage.of(content);
    Bytes payload = codec.encode(message);
    return new SignedMessage(
        Envelope.signed(payload, FakeCrypto.signature(author.pkiId(), payload)), message);
  }

  private SignedMessage claiming(PkiId pkiId) {
    return signed(ANN, new ConnEstablish(pkiId, ANN.identity(), HASH, false));
  }

  private SignedMessage claiming(PeerIdentity identity) {
    return signed(ANN, new ConnEstablish(ANN.pkiId(), identity, HASH, false));
  }

  private SignedMessage boundTo(Bytes hash) {
    return signed(ANN, new ConnEstablish(ANN.pkiId(), ANN.identity(), hash, false));
  }

  private SignedMessage goodHandshake() {
    return boundTo(HASH);
  }

  private HandshakeResult verify(SignedMessage first, LinkInfo info) {
    return verifier.verify(first, info, Optional.empty(), WALL);
  }

  private static void assertRejected(HandshakeResult result, Rejection reason) {
    assertThat(result)
        .isInstanceOfSatisfying(
            Rejected.class, rejected -> assertThat(rejected.reason()).isEqualTo(reason));
  }

  @Test
  void ownHandshakeNamesIdentityAndTlsCertificate() {
    GossipMessage own = HandshakeMessages.own(SELF, HASH, true);

    assertThat(own.tag()).isEqualTo(Tag.EMPTY);
    assertThat(own.nonce()).isZero();
    assertThat(own.content())
        .isEqualTo(new ConnEstablish(SELF.pkiId(), SELF.identity(), HASH, true));
    assertThat(HandshakeMessages.own(SELF, new HandshakeKey(HASH, true))).isEqualTo(own);
  }

  @Test
  void validHandshakeIsAcceptedAndKeptAsProof() {
    SignedMessage first = goodHandshake();

    assertThat(verify(first, TLS)).isEqualTo(new Accepted(ANN, first.envelope(), false));
  }

  @Test
  void probeFlagIsReported() {
    SignedMessage first = signed(ANN, new ConnEstablish(ANN.pkiId(), ANN.identity(), HASH, true));

    assertThat(verify(first, TLS)).isEqualTo(new Accepted(ANN, first.envelope(), true));
  }

  @Test
  void proofIsKeptWithoutItsUnverifiedSecret() {
    SignedMessage first = goodHandshake();
    Envelope padded =
        first.envelope().withSecret(new SecretEnvelope(Bytes.utf8("x"), Bytes.utf8("y")));

    assertThat(verify(new SignedMessage(padded, first.message()), TLS))
        .isEqualTo(new Accepted(ANN, first.envelope(), false));
  }

  @Test
  void missingTlsCertificateIsRejectedBeforeAnythingElse() {
    LinkInfo withoutCertificate = new LinkInfo(true, Bytes.utf8("own"), Bytes.EMPTY, "10.0.0.1:1");

    assertRejected(
        verify(signed(ANN, new Content.Empty()), withoutCertificate), Rejection.NO_TLS_CERTIFICATE);
  }

  Stream<Arguments> firstMessages() {
    SignedMessage good = goodHandshake();
    SignedMessage unsigned =
        new SignedMessage(Envelope.unsigned(good.envelope().payload()), good.message());
    ValidatedIdentity eve = TestIdentities.peer("eve", TestIdentities.ORG1);
    PeerIdentity foreign = TestIdentities.peer("ann", new OrgId("Nowhere")).identity();
    Bytes name = Bytes.utf8("ann");
    return Stream.of(
        argumentSet("no handshake", Rejection.HANDSHAKE_EXPECTED, signed(ANN, new Content.Empty())),
        argumentSet("no PKI-ID", Rejection.BAD_PKI_ID_LENGTH, claiming(PkiId.NONE)),
        argumentSet("short PKI-ID", Rejection.BAD_PKI_ID_LENGTH, claiming(new PkiId(name))),
        argumentSet("PKI-ID of another peer", Rejection.PKI_ID_MISMATCH, claiming(eve.pkiId())),
        argumentSet("no identity", Rejection.INVALID_IDENTITY, claiming(PeerIdentity.NONE)),
        argumentSet(
            "malformed identity", Rejection.INVALID_IDENTITY, claiming(new PeerIdentity(name))),
        argumentSet("foreign identity", Rejection.FOREIGN_IDENTITY, claiming(foreign)),
        argumentSet("replayed", Rejection.TLS_BINDING_MISMATCH, boundTo(Bytes.utf8("another"))),
        argumentSet("no TLS hash", Rejection.TLS_BINDING_MISMATCH, boundTo(Bytes.EMPTY)),
        argumentSet("no signature", Rejection.MISSING_SIGNATURE, unsigned),
        argumentSet("wrong signature", Rejection.BAD_SIGNATURE, signed(eve, good.content())));
  }

  @ParameterizedTest
  @MethodSource("firstMessages")
  void invalidHandshakeIsRejected(Rejection reason, SignedMessage first) {
    assertRejected(verify(first, TLS), reason);
  }

  @Test
  void missingIdentityIsRejectedWithoutValidation() {
    FakeCrypto crypto = new FakeCrypto(SELF, TestIdentities.ORG1);

    HandshakeResult result =
        new HandshakeVerifier(crypto)
            .verify(claiming(PeerIdentity.NONE), TLS, Optional.empty(), WALL);

    assertThat(result).isEqualTo(new Rejected(Rejection.INVALID_IDENTITY, "no identity"));
    assertThat(crypto.validations()).isZero();
  }

  @Test
  void expiredIdentityIsRejectedEvenIfItIsStored() {
    ValidatedIdentity old =
        new ValidatedIdentity(ANN.pkiId(), ANN.identity(), ANN.org(), WALL.minusSeconds(1));

    assertRejected(
        verifier.verify(goodHandshake(), TLS, Optional.of(old), WALL), Rejection.EXPIRED_IDENTITY);
  }

  @Test
  void hashIsIgnoredWithoutTls() {
    assertThat(verify(boundTo(Bytes.EMPTY), PLAIN)).isInstanceOf(Accepted.class);
    assertThat(verify(goodHandshake(), PLAIN)).isInstanceOf(Accepted.class);
  }

  @Test
  void storedIdentityWithEqualBytesIsNotValidatedAgain() {
    ValidatedIdentity stored =
        new ValidatedIdentity(ANN.pkiId(), ANN.identity(), new OrgId("as stored"), Instant.MAX);

    assertThat(verifier.verify(goodHandshake(), TLS, Optional.of(stored), WALL))
        .isInstanceOfSatisfying(
            Accepted.class, accepted -> assertThat(accepted.peer()).isSameAs(stored));
  }

  @Test
  void storedIdentityWithOtherBytesIsNotUsed() {
    ValidatedIdentity stored = TestIdentities.peer("ann", TestIdentities.ORG2);

    assertThat(verifier.verify(goodHandshake(), TLS, Optional.of(stored), WALL))
        .isInstanceOfSatisfying(
            Accepted.class, accepted -> assertThat(accepted.peer()).isEqualTo(ANN));
  }
}
