// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.trust;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.IdentityValidator;
import dev.hearsay.domain.port.MessageCryptoService.IdentityVerdict.Refused;

/**
 * The rejection details for a signature that failed. A crypto adapter does not say why it failed,
 * so unless its other answers tell, a detail lists the possible causes (identities §5.1, wire §3).
 * The log truncates a detail at 200 characters, which must also hold the channel, the kind of
 * message and its author.
 */
@InternalApi
public final class SignatureFailure {
  private static final String FAULTS =
      "high S, no DER encoding, wrong key or hash, or re-serialized payload";

  /** The detail for a secret whose message has a valid signature. */
  static final String OF_SECRET = "possible causes: " + FAULTS;

  private SignatureFailure() {}

  /**
   * Explains why {@link IdentityValidator#verify} has failed. The signatures of an identity that is
   * no longer valid fail even if they are correct, so its refusal takes precedence.
   */
  public static Refused of(ValidatedIdentity signer, IdentityValidator crypto) {
    return crypto.validate(signer.identity()) instanceof Refused refused
        ? refused
        : new Refused(
            Rejection.BAD_SIGNATURE,
            "possible causes: " + FAULTS + "; or no channel admits the signer");
  }

  /** Explains why a message fails a Readers policy, which checks its signer and its signature. */
  static String ofReader(ValidatedIdentity signer, Envelope message, IdentityValidator crypto) {
    if (crypto.validate(signer.identity()) instanceof Refused refused) {
      return refused.detail();
    }
    return crypto.verify(signer, message.signature(), message.payload())
        ? "its signature is correct, but the channel has revoked the signer or does not let it read"
        : "either not a reader, or a bad signature: " + FAULTS;
  }
}
