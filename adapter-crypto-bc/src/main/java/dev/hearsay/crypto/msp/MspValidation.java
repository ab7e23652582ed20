// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.msp;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.message.Rejection;

/** The result of validating an identity with one {@link Msp}. */
@InternalApi
public sealed interface MspValidation {

  /** The identity is a member of the organization. */
  record Valid(Member member) implements MspValidation {}

  /**
   * The identity is rejected.
   *
   * @param step where validation stopped
   * @param reason the kind of rejection
   * @param detail one line for logs
   */
  record Rejected(Step step, Rejection reason, String detail) implements MspValidation {

    /** The rejection of an identity that cannot be parsed. */
    public static Rejected malformed() {
      return new Rejected(Step.DESERIALIZATION, Rejection.INVALID_IDENTITY, "malformed identity");
    }

    /** The rejection of an identity that is malformed or too large. */
    public static Rejected unparsable(PeerIdentity identity) {
      if (!ParsedIdentity.isTooLarge(identity)) {
        return malformed();
      }
      String detail =
          "the identity has "
              + identity.serialized().length()
              + " bytes; the limit is "
              + PeerIdentity.MAX_BYTES;
      return new Rejected(Step.DESERIALIZATION, Rejection.INVALID_IDENTITY, detail);
    }

    static Rejected invalid(String detail) {
      return new Rejected(Step.VALIDATION, Rejection.INVALID_IDENTITY, detail);
    }
  }

  /** The steps of validation. If several MSPs have the same ID, they decide which one is final. */
  enum Step {
    /** The MSP cannot deserialize the identity. Another one may. */
    DESERIALIZATION,
    /** The certificate is not encoded canonically. No other MSP is asked. */
    FORMAT,
    /** The identity is not valid. Another MSP may accept it, unless this is the node's own. */
    VALIDATION
  }
}
