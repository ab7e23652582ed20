// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.id;

/**
 * A serialized MSP identity, which consists of an MSP ID and a PEM certificate.
 *
 * <p>The domain does not interpret the bytes and never re-encodes them, because a different
 * encoding of the same certificate would produce a different PKI-ID.
 *
 * @param serialized the bytes of the serialized identity
 */
public record PeerIdentity(Bytes serialized) {

  /** A placeholder for an omitted identity. Most heartbeats omit the identity. */
  public static final PeerIdentity NONE = new PeerIdentity(Bytes.EMPTY);

  /**
   * The maximum identity size that the default limits allow. A typical identity is 900 bytes.
   * However, with the post-quantum signature algorithm SLH-DSA, an identity can be as large as 68
   * KB.
   */
  public static final int MAX_BYTES = 96 << 10;

  /**
   * The maximum signature size that the default limits allow. The post-quantum algorithm SLH-DSA
   * needs up to 49,856 bytes.
   */
  public static final int MAX_SIGNATURE_BYTES = 50 << 10;

  /**
   * The default size limit for a signed message that contains an identity, such as a handshake. The
   * limit allows for the largest identity, the largest signature, and 14 KiB of other fields.
   */
  public static final int MAX_MESSAGE_BYTES = MAX_BYTES + MAX_SIGNATURE_BYTES + (14 << 10);

  /** Returns whether this is {@link #NONE}. */
  public boolean isNone() {
    return serialized.isEmpty();
  }
}
