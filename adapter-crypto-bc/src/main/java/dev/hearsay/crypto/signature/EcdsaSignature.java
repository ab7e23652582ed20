// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.signature;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.wire.der.Der;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;

/**
 * An ECDSA signature, encoded as a DER SEQUENCE of two INTEGERs.
 *
 * <p>Only the canonical encoding is accepted. Fabric also accepts additional elements and bytes
 * after the sequence; they are rejected here, because they would allow others to change a signature
 * without invalidating it.
 */
@InternalApi
public record EcdsaSignature(BigInteger r, BigInteger s) {

  /** A signature on P-521 has at most 139 bytes. */
  private static final int MAX_BYTES = 512;

  /** Parses a signature; empty if the encoding is not canonical, or too long for any curve. */
  public static Optional<EcdsaSignature> parse(Bytes encoded) {
    if (encoded.length() > MAX_BYTES) {
      return Optional.empty();
    }
    List<byte[]> elements = Der.children(encoded.toArray(), Der.SEQUENCE);
    if (elements.size() != 2) {
      return Optional.empty();
    }
    return Der.positiveInteger(elements.getFirst())
        .flatMap(r -> Der.positiveInteger(elements.getLast()).map(s -> new EcdsaSignature(r, s)));
  }

  /** The canonical encoding. */
  public Bytes encode() {
    return Bytes.wrap(Der.constructed(Der.SEQUENCE, List.of(Der.integer(r), Der.integer(s))));
  }

  /** The equivalent signature with low S. */
  public EcdsaSignature low(Curve curve) {
    return low(curve.order());
  }

  /** Likewise, for a curve of this order. */
  EcdsaSignature low(BigInteger order) {
    return s.compareTo(order.shiftRight(1)) <= 0 ? this : new EcdsaSignature(r, order.subtract(s));
  }
}
