// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.msp;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.message.Rejection;

/** The result of validating an identity against one {@link Msp}. */
@InternalApi
public sealed interface MspValidation {

  /** The result for an identity that is a member of the organization. */
  record Valid(Member member) implements MspValidation {}

  /**
   * The result for a rejected identity.
   *
   * @param step the step at which validation stopped
   * @param reason the kind of rejection
   * @param detail a one-line explanation for logs
   */
  record Rejected(Step step, Rejection reason, String detail) implements MspValidation {

    /** Returns the rejection for an identity that is malformed or too large. */
    public static Rejected unparsable(PeerIdentity identity) {
      return undeserializable(
          ParsedIdentity.isTooLarge(identity)
              ? "the identity has %s bytes; the limit is %s"
                  .formatted(identity.serialized().length(), PeerIdentity.MAX_BYTES)
              : "malformed identity");
    }

    static Rejected undeserializable(String detail) {
      return new Rejected(Step.DESERIALIZATION, Rejection.INVALID_IDENTITY, detail);
    }

    static Rejected invalid(String detail) {
      return new Rejected(Step.VALIDATION, Rejection.INVALID_IDENTITY, detail);
    }
  }

  /**
   * The steps of validation. If several MSPs have the same MSP ID, the step at which one of them
   * rejects an identity determines whether the others are still consulted.
   */
  enum Step {
    /** The MSP cannot deserialize the identity, but another MSP might. */
    DESERIALIZATION,
    /** The certificate is not encoded canonically. No other MSP is consulted. */
    FORMAT,
    /**
     * The identity is invalid. Another MSP may still accept it, unless the local MSP rejected it.
     */
    VALIDATION
  }
}
