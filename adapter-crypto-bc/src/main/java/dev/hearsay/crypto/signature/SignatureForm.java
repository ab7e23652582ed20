// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.crypto.signature;

import dev.hearsay.domain.id.Bytes;
import java.math.BigInteger;
import java.util.Optional;

/**
 * The only encoding in which a signature is accepted. Allowing several encodings would let a third
 * party change a signature without invalidating it. Immutable.
 */
@FunctionalInterface
interface SignatureForm {

  /**
   * The form of an opaque signature. The library itself accepts only one encoding of such a
   * signature.
   */
  SignatureForm RAW = signature -> true;

  /** Two integers in canonical DER. */
  SignatureForm NUMBERS = signature -> EcdsaSignature.parse(signature).isPresent();

  /** An Ed25519 signature, which has a fixed length. */
  SignatureForm ED25519 = signature -> signature.length() == 64;

  /** Returns whether a received signature has this form. */
  boolean isMetBy(Bytes signature);

  /**
   * Converts a signature created by a library to this form, or returns empty if it is malformed.
   */
  default Optional<Bytes> of(Bytes created) {
    return Optional.of(created);
  }

  /** Returns the form required of CA signatures, which may have a high S value. */
  default SignatureForm ofAuthorities() {
    return this;
  }

  /**
   * Two integers in canonical DER, where the second (S) is low.
   *
   * @param order the order of the curve
   */
  record LowS(BigInteger order) implements SignatureForm {
    @Override
    public boolean isMetBy(Bytes signature) {
      return EcdsaSignature.parse(signature).filter(parsed -> parsed.isLow(order)).isPresent();
    }

    @Override
    public SignatureForm ofAuthorities() {
      return NUMBERS;
    }

    @Override
    public Optional<Bytes> of(Bytes created) {
      return EcdsaSignature.parse(created).map(parsed -> parsed.low(order).encode());
    }
  }
}
