// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.crypto.signature;

import dev.hearsay.domain.id.Bytes;
import java.math.BigInteger;
import java.util.Optional;

/**
 * The only encoding in which a signature is accepted. Allowing several encodings would let a third
 * party change a signature without invalidating it. Immutable.
 */
sealed interface SignatureForm {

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
   * The form of an opaque signature. The library itself accepts only one encoding of such a
   * signature.
   */
  record Raw() implements SignatureForm {
    @Override
    public boolean isMetBy(Bytes signature) {
      return true;
    }
  }

  /** A fixed-length signature, as used by Ed25519. */
  record Length(int bytes) implements SignatureForm {
    @Override
    public boolean isMetBy(Bytes signature) {
      return signature.length() == bytes;
    }
  }

  /** Two integers in canonical DER. */
  record Numbers() implements SignatureForm {
    @Override
    public boolean isMetBy(Bytes signature) {
      return EcdsaSignature.parse(signature).isPresent();
    }
  }

  /**
   * Two integers in canonical DER, where the second (S) is low.
   *
   * @param order the order of the curve
   */
  record LowS(BigInteger order) implements SignatureForm {
    @Override
    public boolean isMetBy(Bytes signature) {
      return EcdsaSignature.parse(signature)
          .filter(parsed -> parsed.equals(parsed.low(order)))
          .isPresent();
    }

    @Override
    public SignatureForm ofAuthorities() {
      return new Numbers();
    }

    @Override
    public Optional<Bytes> of(Bytes created) {
      return EcdsaSignature.parse(created).map(parsed -> parsed.low(order).encode());
    }
  }
}
