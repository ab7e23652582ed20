// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.trust;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.port.CertificateRefusal;
import dev.hearsay.domain.port.IdentityValidator;

/**
 * The rejection details for a signature that failed. A crypto adapter does not say why it failed,
 * so a detail lists the possible causes (identities §5.1, wire §3). The log truncates a detail at
 * 200 characters, which must also hold the channel, the kind of message and its author.
 */
@InternalApi
public final class SignatureFailure {
  private static final String FAULTS =
      "high S, no DER encoding, wrong key or hash, or re-serialized payload";

  /** The detail for a secret whose message has a valid signature. */
  static final String OF_SECRET = "possible causes: " + FAULTS;

  /** The detail for a Readers policy, which checks both the identity and the signature. */
  static final String OF_READER = "either not a reader, or a bad signature: " + FAULTS;

  private SignatureFailure() {}

  /** Returns why the signer's stored identity is no longer valid, or else the possible causes. */
  public static String of(ValidatedIdentity signer, IdentityValidator crypto) {
    String refusal = CertificateRefusal.ofStored(signer, crypto);
    return refusal.isEmpty()
        ? "possible causes: " + FAULTS + "; or no channel admits the signer"
        : refusal;
  }
}
