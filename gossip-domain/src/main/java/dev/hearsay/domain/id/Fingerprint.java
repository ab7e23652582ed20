// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.id;

import dev.hearsay.domain.InternalApi;
import java.security.MessageDigest;
import java.util.Collection;
import java.util.List;

/**
 * A short value that identifies a set of peers: SHA-256 over their PKI-IDs in ascending order.
 *
 * <p>Two nodes that know the same peers have the same fingerprint, and need not send each other
 * their lists. A node that knows other peers learns nothing from it.
 */
@InternalApi
public final class Fingerprint {

  private static final int LENGTH = 32;

  private Fingerprint() {}

  /** The fingerprint of these peers. Their order and duplicates do not matter. */
  public static Bytes of(Collection<PkiId> peers) {
    MessageDigest digest = Sha256.digest();
    peers.stream().sorted().distinct().forEach(peer -> digest.update(peer.value().asByteBuffer()));
    return Bytes.wrap(digest.digest());
  }

  /**
   * The fingerprint in a field that Fabric leaves empty. Empty if there is none, or anything else.
   * The result is a compact copy.
   */
  public static Bytes in(List<Bytes> elements) {
    return elements.size() == 1 && elements.getFirst().length() == LENGTH
        ? elements.getFirst().compact()
        : Bytes.EMPTY;
  }
}
