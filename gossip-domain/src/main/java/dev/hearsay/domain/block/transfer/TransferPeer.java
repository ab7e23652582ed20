// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block.transfer;

import static dev.hearsay.domain.id.BlockNumbers.HIGHEST;
import static dev.hearsay.domain.id.BlockNumbers.isBelow;
import static dev.hearsay.domain.id.BlockNumbers.lower;

import dev.hearsay.domain.message.Content.RemoteStateRequest;
import dev.hearsay.domain.time.Now;
import java.time.Duration;

/**
 * Tracks how one peer answers range requests: how many blocks it returns at a time, where its
 * ledger starts, and whether requests to it are paused.
 *
 * <p>A peer ignores ranges that exceed its configured limit, and answers late if its blocks are
 * large. The span of a request (its last block number minus its first) is therefore halved after a
 * timeout, and doubled after two good responses. If a request with a doubled span times out, many
 * more good responses are required before the span is doubled again, because each failed attempt
 * costs a timeout. If a request for a single block times out, requests to the peer are paused, and
 * the pause grows each time. With a fixed span, the node would get nothing from a peer with a small
 * limit, and without growth, one lost message would slow it down for good. See {@code
 * RecoveryScenario.RANGES_WITH_LOSS} and {@code RecoveryScenario.BEHIND_PEERS_WITH_SMALL_BATCHES}.
 *
 * <p>A response without the requested block is a <i>denial</i>. It suggests that the peer's ledger
 * starts after that block, but the peer may also have failed to read the block, or have a hole in
 * its store. A stalled node therefore {@linkplain #toRepeat repeats} a few requests in rounds.
 *
 * <p>The pauses, and the intervals between the rounds, each follow a {@link Backoff}.
 */
public final class TransferPeer {

  private static final int ANSWERS_BEFORE_GROWTH = 2;
  private static final int LATER_GROWTH_FACTOR = 16;
  private static final int MAX_ANSWERS_BEFORE_GROWTH = 8_192;

  /** The second round starts more than two seconds after the denial that it confirms. */
  private static final int ROUNDS_TO_CONFIRM = 2;

  /** How long to remember that a block is absent from the peer's ledger. */
  private static final Duration ABSENCE_MEMORY = Duration.ofMinutes(1);

  private long span;
  private int answersWithSpan;
  private int answersBeforeGrowth = ANSWERS_BEFORE_GROWTH;
  private boolean grown;
  private int timeouts;
  private boolean hasAnswered;

  private final Backoff pauses = new Backoff();
  private final Backoff rounds = new Backoff();

  /** The current round has repeated its requests below this block number. */
  private long repeatedBelow;

  private long absentBelow;
  private long absentNanos;
  private long present = HIGHEST;
  private long unverified = HIGHEST;

  /** Creates the state for a peer that is first asked for the longest range that Fabric serves. */
  public TransferPeer() {
    this(StateTransfer.MAX_SPAN);
  }

  /**
   * Creates the state for a peer that has not been asked yet.
   *
   * @param span the difference between the last and the first number of the first range to request
   */
  TransferPeer(long span) {
    this.span = span;
  }

  /** Returns the maximum difference between the last and the first number of the next range. */
  public long span() {
    return span;
  }

  /**
   * Returns the number of timeouts since the peer's last response. A timeout does not count if the
   * request was the first attempt with a doubled span.
   */
  int timeouts() {
    return timeouts;
  }

  /** Returns whether the peer has ever returned blocks. */
  boolean hasAnswered() {
    return hasAnswered;
  }

  /** Returns the time until the peer can be asked again, or zero if it can be asked now. */
  public Duration pauseLeft(Now now) {
    return pauses.left(now);
  }

  /** Returns the time until the next round of repeated requests, or zero if the round is due. */
  Duration untilRound(Now now) {
    return rounds.left(now);
  }

  /**
   * Returns the block to request next in the current round. A round asks for up to three blocks
   * below {@link #absentBelow}, in ascending order: the node's next block, the next block that the
   * node must not skip, and the highest denied block. The last request shows whether the ledger
   * starts earlier than the search has found.
   */
  long toRepeat(long next, long required) {
    if (!isBelow(next, repeatedBelow)) {
      return next;
    }
    return isBelow(required, repeatedBelow) ? absentBelow - 1 : lower(required, absentBelow - 1);
  }

  /** Returns whether the peer has denied a block, and has repeated that seconds later. */
  boolean hasConfirmedLackOf(long number, Now now) {
    return isBelow(number, absentBelow(now)) && rounds.count() > ROUNDS_TO_CONFIRM;
  }

  /** Returns the block number below which the peer's ledger is known to have no blocks. */
  long absentBelow(Now now) {
    return now.hasPassed(ABSENCE_MEMORY, absentNanos) ? 0 : absentBelow;
  }

  /**
   * Returns the lowest block number that the peer is known to have, or the highest possible number
   * if none is known.
   */
  long present() {
    return present;
  }

  /**
   * Returns the lowest block number that the peer returned and this node was unable to verify, or
   * the highest possible number if there is none.
   */
  long unverified() {
    return unverified;
  }

  /**
   * Records that this node was unable to verify a block that the peer returned.
   *
   * @param height the number of the lowest block that the node still needs
   */
  void couldNotVerify(long number, long height) {
    unverified = isBelow(unverified, height) ? number : lower(unverified, number);
  }

  /**
   * Records that the peer returned at least the first block of a range. If the peer was thought to
   * lack that block, its denials are forgotten.
   */
  public void answered(RemoteStateRequest range) {
    hasAnswered = true;
    timeouts = 0;
    pauses.reset();
    absentBelow = isBelow(range.first(), absentBelow) ? 0 : absentBelow;
    present = lower(present, range.first());
    // The block is being verified again, and the result replaces the earlier failure.
    unverified = unverified == range.first() ? HIGHEST : unverified;
    if (range.last() - range.first() == span) {
      answersWithSpan++;
      answersBeforeGrowth = grown ? ANSWERS_BEFORE_GROWTH : answersBeforeGrowth;
      grown = false;
    }
    if (answersWithSpan >= answersBeforeGrowth && span < StateTransfer.MAX_SPAN) {
      span = Math.clamp(2 * span, 1, StateTransfer.MAX_SPAN);
      answersWithSpan = 0;
      grown = true;
    }
  }

  /** Records that the peer's response did not include the first block of a range. */
  void lacks(long first, Now now) {
    timeouts = 0;
    pauses.reset();
    if (!isBelow(first, absentBelow(now))) {
      absentBelow = first + 1;
      rounds.reset();
    }
    absentNanos = now.elapsedNanos();
    repeatedBelow = first + 1 == absentBelow ? 0 : first + 1;
    if (rounds.count() == 0 || (repeatedBelow == 0 && untilRound(now).isZero())) {
      rounds.start(now);
    }
    forgetUpTo(first);
  }

  /** Forgets that the peer has returned the given block or a lower one. */
  void forgetUpTo(long number) {
    present = isBelow(number, present) ? present : HIGHEST;
    unverified = isBelow(number, unverified) ? unverified : HIGHEST;
  }

  /** Records that the peer did not respond in time. */
  public void silent(RemoteStateRequest range, Now now) {
    if (grown) {
      answersBeforeGrowth =
          Math.min(answersBeforeGrowth * LATER_GROWTH_FACTOR, MAX_ANSWERS_BEFORE_GROWTH);
      grown = false;
    } else {
      timeouts++;
    }
    if (range.first() == range.last()) {
      pause(now);
    }
    answersWithSpan = 0;
    span = (range.last() - range.first()) / 2;
  }

  /** Pauses requests to the peer. Each pause is twice as long as the last, up to a limit. */
  public void pause(Now now) {
    pauses.start(now);
  }
}
