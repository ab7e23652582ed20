// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.signature;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.wire.der.Der;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * An ECDSA signature, encoded as a DER SEQUENCE of two INTEGERs.
 *
 * <p>Only the canonical encoding is accepted. Fabric also accepts extra elements and trailing
 * bytes. Hearsay rejects them, because they would let a third party change a signature without
 * invalidating it.
 */
@InternalApi
public record EcdsaSignature(BigInteger r, BigInteger s) {

  /** A generous limit: a P-521 signature is at most 139 bytes long. */
  private static final int MAX_BYTES = 512;

  /**
   * Parses a signature, or returns empty if the encoding is not canonical or is too long for any
   * curve.
   */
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

  /**
   * Parses a signature, and ignores whatever follows its two integers or its sequence. Use this
   * only where Fabric does, and where a changed signature does no harm.
   */
  public static Optional<EcdsaSignature> parsePrefix(Bytes encoded) {
    Der.Reader fields = new Der.Reader(Der.firstValue(encoded), Der.SEQUENCE);
    List<byte[]> integers = new ArrayList<>();
    while (integers.size() < 2 && fields.hasNext()) {
      integers.add(fields.next().toArray());
    }
    return parse(Bytes.wrap(Der.constructed(Der.SEQUENCE, integers)));
  }

  /** Returns the canonical encoding. */
  public Bytes encode() {
    return Bytes.wrap(Der.constructed(Der.SEQUENCE, List.of(Der.integer(r), Der.integer(s))));
  }

  /** Returns whether S is low, meaning at most half of the curve's order. */
  public boolean isLow(BigInteger order) {
    return s.compareTo(order.shiftRight(1)) <= 0;
  }

  /** Returns the equivalent low-S signature for a curve of the given order. */
  public EcdsaSignature low(BigInteger order) {
    return isLow(order) ? this : new EcdsaSignature(r, order.subtract(s));
  }
}
