// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.id;

/**
 * A serialized MSP identity: the MSP identifier and a PEM certificate.
 *
 * <p>The domain does not interpret the bytes and never encodes them again: another encoding of the
 * same certificate gives another PKI-ID.
 *
 * @param serialized the bytes of the serialized identity
 */
public record PeerIdentity(Bytes serialized) {

  /** No identity, as in most alive messages. */
  public static final PeerIdentity NONE = new PeerIdentity(Bytes.EMPTY);

  /**
   * The size of the largest identity that the default limits allow. A typical identity has 900
   * bytes; one with the largest SLH-DSA certificate has 68 KB.
   */
  public static final int MAX_BYTES = 96 << 10;

  /** The size of the largest signature that the default limits allow. SLH-DSA needs 49,856. */
  public static final int MAX_SIGNATURE_BYTES = 50 << 10;

  /**
   * The default size limit of a signed message that contains an identity, such as a handshake. It
   * leaves 14 KiB for other fields.
   */
  public static final int MAX_MESSAGE_BYTES = MAX_BYTES + MAX_SIGNATURE_BYTES + (14 << 10);

  /** Whether this is {@link #NONE}. */
  public boolean isNone() {
    return serialized.isEmpty();
  }
}
