// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.wire.der;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;
import java.math.BigInteger;
import java.util.List;

/**
 * A converter to PKCS #8, the only private key format that Java reads. PKCS #8 stores the algorithm
 * along with the key, whereas the older PKCS #1 (RSA) and SEC 1 (EC) formats contain only the key.
 */
@InternalApi
public final class Pkcs8 {

  /** A generous limit: a 16,384-bit RSA key takes 9 KB. */
  private static final int MAX_BYTES = 32 << 10;

  private Pkcs8() {}

  /**
   * Converts a private key in any of these formats to PKCS #8.
   *
   * @param key the DER-encoded key, regardless of its PEM label; a malformed key is returned
   *     unchanged
   * @param certified the encoded public key from the key's certificate, which supplies the
   *     algorithm
   * @throws IllegalArgumentException if the key is larger than 32 KiB or exceeds its {@link
   *     DerLimit}
   */
  public static byte[] of(Bytes key, byte[] certified) {
    if (key.length() > MAX_BYTES || !DerLimit.SINGLE.allows(key)) {
      throw new IllegalArgumentException("the key is malformed or too large");
    }
    byte[] der = key.toArray();
    List<byte[]> parts = Der.children(der, Der.SEQUENCE);
    boolean namesAlgorithm = parts.size() < 2 || parts.get(1)[0] == Der.SEQUENCE;
    return namesAlgorithm
        ? der
        : Der.constructed(
            Der.SEQUENCE,
            List.of(
                Der.integer(BigInteger.ZERO),
                Der.children(certified, Der.SEQUENCE).getFirst(),
                Der.octetString(der)));
  }
}
