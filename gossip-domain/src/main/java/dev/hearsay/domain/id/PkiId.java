// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.id;

import org.jspecify.annotations.Nullable;

/**
 * The ID of a peer: the SHA-256 hash of its MSP ID and certificate bytes.
 *
 * <p>A received PKI-ID may have any length. {@link #isWellFormed()} checks that it is 32 bytes
 * long.
 */
public final class PkiId implements Comparable<PkiId> {

  /** The length of a well-formed PKI-ID in bytes. */
  public static final int LENGTH = 32;

  /** The absence of a PKI-ID. */
  public static final PkiId NONE = new PkiId(Bytes.EMPTY);

  private static final int SHOWN = 6;

  private final Bytes value;

  /**
   * The string form. It is computed lazily and then cached, because the same peers often appear in
   * many rejection reports.
   */
  private @Nullable String text;

  /**
   * Creates a PKI-ID from its bytes. Makes a compact copy, because a PKI-ID outlives the message in
   * which it arrived.
   */
  public PkiId(Bytes value) {
    this.value = value.compact();
  }

  /** Returns the raw hash. */
  public Bytes value() {
    return value;
  }

  /** Returns whether this PKI-ID is 32 bytes long. */
  public boolean isWellFormed() {
    return value.length() == LENGTH;
  }

  /** Returns whether this is {@link #NONE}. */
  public boolean isNone() {
    return value.isEmpty();
  }

  /**
   * Compares PKI-IDs by their bytes. The peer with the lower PKI-ID wins a leader election.
   * Similarly, when two peers dial each other simultaneously, they keep the link dialed by the peer
   * with the lower PKI-ID.
   */
  @Override
  public int compareTo(PkiId other) {
    return value.compareTo(other.value);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return this == other || (other instanceof PkiId that && value.equals(that.value));
  }

  @Override
  public int hashCode() {
    return value.hashCode();
  }

  /** Returns the first six bytes in hexadecimal, which is enough to tell peers apart in logs. */
  @Override
  public String toString() {
    String known = text;
    if (known == null) {
      known = value.slice(0, Math.min(SHOWN, value.length())).toHex();
      text = known;
    }
    return known;
  }
}
