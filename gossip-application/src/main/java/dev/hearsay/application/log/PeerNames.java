// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.application.log;

import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.limit.BoundedCollections;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The names under which peers appear in the log, such as {@code peer0.org1 (5ed1bd12fe4a)}: the
 * name in the certificate followed by the first bytes of the PKI-ID. Only the names of the most
 * recently discovered peers are kept. Other peers are logged by PKI-ID alone. Thread-safe.
 */
final class PeerNames {
  private static final int CAPACITY = 10_000;

  private final Function<PkiId, Optional<String>> certificates;
  private final Map<String, String> known = BoundedCollections.map(CAPACITY);

  /**
   * Creates an empty set of names.
   *
   * @param certificates looks up the name in the certificate of a newly discovered peer
   */
  PeerNames(Function<PkiId, Optional<String>> certificates) {
    this.certificates = certificates;
  }

  /** Records the name of a peer whose certificate has been validated. */
  void learn(PkiId peer) {
    certificates.apply(peer).ifPresent(name -> put(peer.toString(), name));
  }

  private synchronized void put(String peer, String name) {
    known.put(peer, "%s (%s)".formatted(name, peer));
  }

  /**
   * Returns the name of a peer.
   *
   * @param peer the peer's PKI-ID as text, or an address, which is returned unchanged
   */
  synchronized String of(String peer) {
    return known.getOrDefault(peer, peer);
  }
}
