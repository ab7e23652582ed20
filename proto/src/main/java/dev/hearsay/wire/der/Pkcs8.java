// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.wire.der;

import dev.hearsay.domain.id.Bytes;
import java.math.BigInteger;
import java.security.spec.InvalidKeySpecException;
import java.util.List;

/**
 * PKCS #8, the only format in which Java reads private keys. It names the algorithm beside the key.
 * The older formats PKCS #1 (RSA) and SEC 1 (EC) are the key alone.
 */
public final class Pkcs8 {

  /** An RSA key of 16,384 bits has 9 KB. */
  private static final int MAX_BYTES = 32 << 10;

  private Pkcs8() {}

  /**
   * Converts a private key of any of these formats.
   *
   * @param key the key in DER, whatever its PEM block is called; stays as it is if it is malformed
   * @param certified the encoded public key in its certificate, which has the same algorithm
   * @throws InvalidKeySpecException if the key is larger than 32 KiB or exceeds its {@link
   *     DerLimit}
   */
  public static byte[] of(Bytes key, byte[] certified) throws InvalidKeySpecException {
    if (key.length() > MAX_BYTES || !DerLimit.SINGLE.allows(key)) {
      throw new InvalidKeySpecException("the key is malformed or too large");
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
