// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.http.report;

import dev.hearsay.domain.limit.BoundedCollections;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The latest decisions of a node about each of its peers, and the reasons for them. Forgets the
 * peers about which it has decided nothing for longest. Thread-safe.
 *
 * @param <K> identifies a peer
 */
final class MemberHistory<K> {
  private static final int MAX_PEERS = 2_000;
  private static final int MAX_DECISIONS = 20;

  private final Map<K, Deque<Decision>> decisions = BoundedCollections.map(MAX_PEERS);

  synchronized void add(K peer, Decision decision) {
    Deque<Decision> all = Objects.requireNonNullElseGet(decisions.remove(peer), ArrayDeque::new);
    decisions.put(peer, all);
    if (all.size() > 1 && isThirdOfItsKind(all, decision)) {
      all.removeLast();
    }
    all.addLast(decision);
    if (all.size() > MAX_DECISIONS) {
      all.removeFirst();
    }
  }

  /** Of equal decisions in a row, only the first and the last are of interest. */
  private static boolean isThirdOfItsKind(Deque<Decision> all, Decision decision) {
    return all.reversed().stream().limit(2).allMatch(decision::isLike);
  }

  /** The decisions about a peer, the oldest first. */
  synchronized List<Decision> of(K peer) {
    Deque<Decision> all = decisions.get(peer);
    return all == null ? List.of() : List.copyOf(all);
  }

  /** The last decision about a peer that concerns its life. */
  synchronized Optional<Decision> lastState(K peer) {
    return of(peer).reversed().stream().filter(Decision::isState).findFirst();
  }

  synchronized void clear() {
    decisions.clear();
  }

  /**
   * A decision.
   *
   * @param isState whether it says that a member is alive or dead
   * @param text what was decided
   * @param reason why; empty if the decision says all
   */
  record Decision(Instant time, boolean isState, String text, String reason) {
    boolean isLike(Decision other) {
      return text.equals(other.text) && reason.equals(other.reason);
    }
  }
}
