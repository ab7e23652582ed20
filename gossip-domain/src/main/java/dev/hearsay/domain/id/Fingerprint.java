// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.id;

import dev.hearsay.domain.InternalApi;
import java.security.MessageDigest;
import java.util.Collection;
import java.util.List;

/**
 * A short value that identifies a set of peers: the SHA-256 hash of their PKI-IDs in ascending
 * order.
 *
 * <p>Two nodes that know the same peers have the same fingerprint, and do not need to exchange
 * their lists. The fingerprint reveals nothing to a node that knows a different set of peers.
 */
@InternalApi
public final class Fingerprint {

  private static final int LENGTH = 32;

  private Fingerprint() {}

  /** Returns the fingerprint of the given peers, ignoring order and duplicates. */
  public static Bytes of(Collection<PkiId> peers) {
    MessageDigest digest = Sha256.digest();
    peers.stream().sorted().distinct().forEach(peer -> digest.update(peer.value().asByteBuffer()));
    return Bytes.wrap(digest.digest());
  }

  /**
   * Extracts a fingerprint from a message field. Fabric peers leave this field empty. Returns a
   * compact copy of the fingerprint, or an empty byte string if the field is empty or contains
   * something other than a fingerprint.
   */
  public static Bytes in(List<Bytes> elements) {
    return elements.size() == 1 && elements.getFirst().length() == LENGTH
        ? elements.getFirst().compact()
        : Bytes.EMPTY;
  }
}
