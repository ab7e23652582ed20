// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.handshake;

import dev.hearsay.domain.handshake.HandshakeResult.Accepted;
import dev.hearsay.domain.handshake.HandshakeResult.Rejected;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Content.ConnEstablish;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.port.AdapterException;
import dev.hearsay.domain.port.IdentityValidator;
import dev.hearsay.domain.port.LinkInfo;
import dev.hearsay.domain.port.MessageCryptoService.IdentityVerdict;
import dev.hearsay.domain.trust.SignatureFailure;
import java.time.Instant;
import java.util.Optional;

/**
 * A verifier for the first message on a link. It runs the cheap checks first.
 *
 * <p>This class is stateless and thread-safe. It runs outside the node loop, because validating an
 * identity takes milliseconds. It does not check whether the peer is the one that was dialed.
 */
public final class HandshakeVerifier {

  private final IdentityValidator crypto;

  /** Creates a verifier that validates identities and signatures with {@code crypto}. */
  public HandshakeVerifier(IdentityValidator crypto) {
    this.crypto = crypto;
  }

  /**
   * Verifies the first message on a link.
   *
   * @param first the message as it arrived
   * @param info the transport's information about the link
   * @param known the stored identity of the peer that the message claims to be from, if any. If its
   *     bytes match the claimed identity, identity validation is skipped
   * @param wall the current wall-clock time, used to check whether the identity has expired
   */
  public HandshakeResult verify(
      SignedMessage first, LinkInfo info, Optional<ValidatedIdentity> known, Instant wall) {
    if (info.secured() && info.remoteTlsHash().isEmpty()) {
      return new Rejected(Rejection.NO_TLS_CERTIFICATE, "");
    }
    if (!(first.content() instanceof ConnEstablish claim)) {
      String kind = first.content().getClass().getSimpleName();
      return new Rejected(Rejection.HANDSHAKE_EXPECTED, "the first message is of type " + kind);
    }
    if (!claim.pkiId().isWellFormed()) {
      return new Rejected(
          Rejection.BAD_PKI_ID_LENGTH,
          claim.pkiId().value().length() + " bytes instead of " + PkiId.LENGTH);
    }
    try {
      return switch (identityOf(claim, known)) {
        case IdentityVerdict.Refused no -> new Rejected(no.reason(), no.detail());
        case IdentityVerdict.Valid valid -> verifyClaim(claim, valid.identity(), first, info, wall);
      };
    } catch (AdapterException failure) {
      return new Rejected(Rejection.CRYPTO_ADAPTER_FAILED, failure.getMessage());
    }
  }

  private IdentityVerdict identityOf(ConnEstablish claim, Optional<ValidatedIdentity> known) {
    PeerIdentity claimed = claim.identity();
    if (claimed.isNone()) {
      return new IdentityVerdict.Refused(Rejection.INVALID_IDENTITY, "no identity");
    }
    return known
        .filter(stored -> stored.identity().equals(claimed))
        .<IdentityVerdict>map(IdentityVerdict.Valid::new)
        .orElseGet(() -> crypto.validate(claimed));
  }

  private HandshakeResult verifyClaim(
      ConnEstablish claim,
      ValidatedIdentity peer,
      SignedMessage first,
      LinkInfo info,
      Instant wall) {
    if (!peer.pkiId().equals(claim.pkiId())) {
      return new Rejected(
          Rejection.PKI_ID_MISMATCH,
          "claims " + claim.pkiId() + ", but its identity is " + peer.pkiId());
    }
    if (peer.isExpiredAt(wall)) {
      return new Rejected(
          Rejection.EXPIRED_IDENTITY, "the certificate expired at " + peer.expiresAt());
    }
    if (info.secured() && !claim.tlsCertHash().equals(info.remoteTlsHash())) {
      return new Rejected(
          Rejection.TLS_BINDING_MISMATCH,
          "claims " + claim.tlsCertHash() + ", but the link has " + info.remoteTlsHash());
    }
    return verifySignature(peer, first.envelope().withoutSecret(), claim.probe());
  }

  private HandshakeResult verifySignature(ValidatedIdentity peer, Envelope proof, boolean probe) {
    Bytes signature = proof.signature();
    if (signature.isEmpty()) {
      return new Rejected(Rejection.MISSING_SIGNATURE, "");
    }
    if (crypto.verify(peer, signature, proof.payload())) {
      return new Accepted(peer, proof, probe);
    }
    var cause = SignatureFailure.of(peer, crypto);
    return new Rejected(cause.reason(), "handshake of " + peer.pkiId() + ", " + cause.detail());
  }
}
