// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block;

import static dev.hearsay.domain.id.BlockNumbers.isBelow;

import dev.hearsay.domain.event.GossipEvent.BlockRoute;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.msgstore.FairShares;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The blocks in verification.
 *
 * <p>Several copies of one number are verified side by side, since one may be forged; equal bytes
 * only once. Limited in numbers, in copies of one number, and in bytes.
 *
 * <p>A peer that pushes forged blocks cannot use up the room: it may push one copy of a number at a
 * time, and no more than its share. Requested blocks have room as long as there is any.
 */
final class PendingBlocks {

  /**
   * One copy of a block.
   *
   * @param number the number that it states, unsigned
   * @param weight the memory of the decoded message, which its verification holds
   * @param from the peer that sent it
   * @param route whether it was pushed or requested
   * @param isAssembled whether it was pushed in parts; {@code from} is then their source
   */
  record Copy(
      long number,
      Envelope envelope,
      int weight,
      PkiId from,
      BlockRoute route,
      boolean isAssembled) {

    boolean isPushed() {
      return route == BlockRoute.PUSHED;
    }

    boolean isPushedBy(PkiId peer) {
      return isPushed() && from.equals(peer);
    }

    /** Who uses the room for it: requested blocks are nobody's. */
    PkiId owner() {
      return isPushed() ? from : PkiId.NONE;
    }
  }

  private record Copies(long firstNanos, List<Copy> copies) {
    static final Copies NONE = new Copies(0, List.of());

    boolean holds(Envelope bytes) {
      return copies.stream().anyMatch(copy -> copy.envelope().equals(bytes));
    }

    boolean hasPushFrom(PkiId peer) {
      return copies.stream().anyMatch(copy -> copy.isPushedBy(peer));
    }
  }

  private final BlockSettings.Checks limits;
  private final Map<Long, Copies> byNumber = new HashMap<>();
  private final FairShares<PkiId> shares;

  PendingBlocks(BlockSettings.Checks limits) {
    this.limits = limits;
    this.shares = new FairShares<>(limits.maxNumbers(), limits.maxBytes());
  }

  boolean contains(long number) {
    return byNumber.containsKey(number);
  }

  /** The lowest number above another one. */
  Optional<Long> firstAbove(long number) {
    return byNumber.keySet().stream()
        .filter(other -> isBelow(number, other))
        .min(BlockNumbers.ORDER);
  }

  /** Adds a copy whose verification begins now; the reason if it must not begin. */
  Optional<Rejection> admit(Copy copy, Now now) {
    Copies known = byNumber.getOrDefault(copy.number(), Copies.NONE);
    if (known.holds(copy.envelope())) {
      return Optional.of(Rejection.KNOWN_BLOCK);
    }
    if (!hasRoom(known, copy) || (copy.isPushed() && !isWithinShare(known, copy))) {
      return Optional.of(Rejection.OVERLOADED);
    }
    byNumber
        .computeIfAbsent(copy.number(), n -> new Copies(now.elapsedNanos(), new ArrayList<>(1)))
        .copies()
        .add(copy);
    shares.add(copy.owner(), copy.weight());
    return Optional.empty();
  }

  private boolean hasRoom(Copies known, Copy copy) {
    int copies = known.copies().size();
    long bytes = shares.bytes();
    return copies < limits.maxCopies()
        && (copies > 0 || byNumber.size() < limits.maxNumbers())
        && (bytes == 0 || bytes + copy.weight() <= limits.maxBytes());
  }

  private boolean isWithinShare(Copies known, Copy copy) {
    return !known.hasPushFrom(copy.from()) && shares.permits(copy.from(), 1, copy.weight());
  }

  /**
   * Removes a copy whose verification has ended.
   *
   * @return the time since the first copy of this number arrived
   * @throws IllegalStateException if it was not in verification
   */
  Duration complete(Copy copy, Now now) {
    Copies known = byNumber.get(copy.number());
    if (known == null || !known.copies().remove(copy)) {
      throw new IllegalStateException("not in verification: " + copy);
    }
    shares.remove(copy.owner(), copy.weight());
    if (known.copies().isEmpty()) {
      byNumber.remove(copy.number());
    }
    return now.since(known.firstNanos());
  }
}
