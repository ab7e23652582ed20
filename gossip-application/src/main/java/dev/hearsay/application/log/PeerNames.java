// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.application.log;

import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.limit.BoundedCollections;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * What the log calls peers: {@code peer0.org1 (5ed1bd12fe4a)}, with the name in the certificate and
 * the first bytes of the PKI-ID. Names are remembered for the peers that were learned last; the log
 * calls others by their PKI-ID alone. Thread-safe.
 */
final class PeerNames {
  private static final int CAPACITY = 10_000;

  private final Function<PkiId, Optional<String>> certificates;
  private final Map<String, String> known = BoundedCollections.map(CAPACITY);

  /**
   * Knows no peer yet.
   *
   * @param certificates finds the name in the certificate of a peer that was just learned
   */
  PeerNames(Function<PkiId, Optional<String>> certificates) {
    this.certificates = certificates;
  }

  /** The certificate of a peer was validated. */
  void learn(PkiId peer) {
    certificates.apply(peer).ifPresent(name -> put(peer.toString(), name));
  }

  private synchronized void put(String peer, String name) {
    known.put(peer, "%s (%s)".formatted(name, peer));
  }

  /**
   * The name of a peer.
   *
   * @param peer the text of its PKI-ID, or an address, which is returned unchanged
   */
  synchronized String of(String peer) {
    return known.getOrDefault(peer, peer);
  }
}
