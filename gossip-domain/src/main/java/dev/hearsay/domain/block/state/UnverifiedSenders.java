// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block.state;

import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.limit.BoundedCollections;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.Map;

/**
 * The peers whose latest block could not be verified because the crypto adapter failed. Such a peer
 * is asked for only one block at a time, until the adapter accepts or refuses one of its blocks.
 * Otherwise, the node would download its whole backlog again and again while the adapter is down.
 *
 * <p>After repeated failures, the peer is not asked at all for 0.75 s, which doubles up to 3 s. The
 * state is kept per peer because one peer's copy may be what makes the adapter fail, and the other
 * peers' copies must not wait for it. The periodic pull rounds and gap checks ask again.
 */
public final class UnverifiedSenders {

  private static final int MAX_PEERS = 4_096;
  private static final Duration FIRST_PAUSE = Duration.ofMillis(750);
  private static final Duration MAX_PAUSE = Duration.ofSeconds(3);

  private record Pause(Duration length, long beginNanos) {
    boolean isOver(Now now) {
      return now.hasPassed(length, beginNanos);
    }

    Pause next(Now now) {
      Duration longer = length.isZero() ? FIRST_PAUSE : length.multipliedBy(2);
      return new Pause(longer.compareTo(MAX_PAUSE) < 0 ? longer : MAX_PAUSE, now.elapsedNanos());
    }
  }

  private final Map<PkiId, Pause> peers = BoundedCollections.map(MAX_PEERS);

  UnverifiedSenders() {}

  /** Records that the adapter failed on a peer's block. A running pause is not extended. */
  public void add(PkiId peer, Now now) {
    Pause last = peers.get(peer);
    if (last == null) {
      peers.put(peer, new Pause(Duration.ZERO, now.elapsedNanos()));
    } else if (last.isOver(now)) {
      peers.put(peer, last.next(now));
    }
  }

  /** Starts a listed peer's next pause, so that a slow failure does not cause more requests. */
  void verifying(PkiId peer, Now now) {
    if (contains(peer)) {
      add(peer, now);
    }
  }

  /** Forgets a peer, because one of its blocks has been checked or because it has disconnected. */
  public void remove(PkiId peer) {
    peers.remove(peer);
  }

  /** Returns whether a peer is asked for only one block at a time. */
  public boolean contains(PkiId peer) {
    return peers.containsKey(peer);
  }

  /** Returns whether a peer may be asked for a block now. */
  public boolean mayAsk(PkiId peer, Now now) {
    Pause pause = peers.get(peer);
    return pause == null || pause.isOver(now);
  }
}
