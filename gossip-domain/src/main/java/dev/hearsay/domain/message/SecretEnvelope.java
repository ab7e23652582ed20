// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.message;

import dev.hearsay.domain.id.Bytes;

/**
 * The part of a heartbeat that only the author's organization may see. It contains the internal
 * endpoint and is signed separately.
 *
 * @param payload the serialized secret
 * @param signature the signature over {@code payload}, made with the same key as the outer
 *     signature
 */
public record SecretEnvelope(Bytes payload, Bytes signature) {

  /**
   * Returns an equal secret that does not retain a larger backing array, or this object if it is
   * already compact.
   */
  @SuppressWarnings("ReferenceEquality") // compact() returns the same object if it copies nothing.
  public SecretEnvelope compact() {
    Bytes ownPayload = payload.compact();
    Bytes ownSignature = signature.compact();
    return ownPayload == payload && ownSignature == signature
        ? this
        : new SecretEnvelope(ownPayload, ownSignature);
  }

  /**
   * Returns a platform-independent hash code. Simulations hash envelopes, and a record's default
   * hash code varies by platform.
   */
  @Override
  public int hashCode() {
    return 31 * payload.hashCode() + signature.hashCode();
  }
}
