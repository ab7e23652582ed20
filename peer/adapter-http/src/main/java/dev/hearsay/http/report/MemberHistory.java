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
 * A node's most recent decisions about each of its peers, with the reasons. When the history is
 * full, it evicts the peer that has gone the longest without a decision. Thread-safe.
 *
 * @param <K> the type that identifies a peer
 */
final class MemberHistory<K> {
  private static final int MAX_PEERS = 2_000;
  private static final int MAX_DECISIONS = 20;

  private final Map<K, Deque<Decision>> decisions = BoundedCollections.map(MAX_PEERS);

  synchronized void add(K peer, Decision decision) {
    Deque<Decision> all = Objects.requireNonNullElseGet(decisions.remove(peer), ArrayDeque::new);
    decisions.put(peer, all);
    if (all.size() > 1 && repeatsLastTwo(all, decision)) {
      all.removeLast();
    }
    all.addLast(decision);
    if (all.size() > MAX_DECISIONS) {
      all.removeFirst();
    }
  }

  /**
   * Returns whether a decision repeats the previous two. Only the first and last in a run of
   * identical decisions are kept.
   */
  private static boolean repeatsLastTwo(Deque<Decision> all, Decision decision) {
    return all.reversed().stream().limit(2).allMatch(decision::isLike);
  }

  /** Returns the decisions about a peer, oldest first. */
  synchronized List<Decision> of(K peer) {
    Deque<Decision> all = decisions.get(peer);
    return all == null ? List.of() : List.copyOf(all);
  }

  /** Returns the last decision that declared a peer alive or dead. */
  synchronized Optional<Decision> lastState(K peer) {
    return of(peer).reversed().stream().filter(Decision::isState).findFirst();
  }

  synchronized void clear() {
    decisions.clear();
  }

  /**
   * A decision about a peer.
   *
   * @param isState whether the decision declares a member alive or dead
   * @param text a description of the decision
   * @param reason the reason, or empty if the description is sufficient
   */
  record Decision(Instant time, boolean isState, String text, String reason) {
    boolean isLike(Decision other) {
      return text.equals(other.text) && reason.equals(other.reason);
    }
  }
}
