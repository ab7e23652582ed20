// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block;

import static dev.hearsay.domain.id.BlockNumbers.HIGHEST;
import static dev.hearsay.domain.id.BlockNumbers.higher;
import static dev.hearsay.domain.id.BlockNumbers.isBelow;
import static dev.hearsay.domain.id.BlockNumbers.lower;

import dev.hearsay.domain.message.Content.RemoteStateRequest;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.domain.time.Now;
import java.time.Duration;

/**
 * How one peer answers requests for ranges of blocks: how many it returns at a time, where its
 * ledger begins, and whether it pauses.
 *
 * <p>A peer is silent about ranges that are longer than its own setting, and answers late if its
 * blocks are large. So the span is halved after silence, and doubled after two good answers. If a
 * doubled span fails, the next attempt follows after many more answers, since each one costs a
 * timeout. A peer that is silent about a single block pauses, longer each time.
 */
final class TransferPeer {

  private static final int ANSWERS_BEFORE_GROWTH = 2;
  private static final int LATER_GROWTH_FACTOR = 16;
  private static final int MAX_ANSWERS_BEFORE_GROWTH = 8_192;
  private static final long MAX_PAUSE_MILLIS = 60_000;
  private static final int MAX_DOUBLINGS = 6;
  private static final int JITTER_FRACTION = 4;

  /** How long a block counts as absent from a ledger. */
  private static final Duration ABSENCE_MEMORY = Duration.ofMinutes(1);

  private final Randomness randomness;
  private long span;
  private int answersWithSpan;
  private int answersBeforeGrowth = ANSWERS_BEFORE_GROWTH;
  private boolean grown;
  private int silences;
  private boolean hasAnswered;

  private int pauses;
  private Duration pause = Duration.ZERO;
  private long pausedNanos;

  private long absentBelow;
  private long absentNanos;
  private long present = HIGHEST;

  /**
   * A peer that was not asked yet.
   *
   * @param span of its first range: the difference between the last and the first number
   */
  TransferPeer(long span, Randomness randomness) {
    this.span = span;
    this.randomness = randomness;
  }

  /** The largest difference between the last and the first number of the next range. */
  long span() {
    return span;
  }

  /**
   * How often it was silent since its last answer; a first attempt with a doubled span does not
   * count.
   */
  int silences() {
    return silences;
  }

  /** Whether it has ever returned blocks. */
  boolean hasAnswered() {
    return hasAnswered;
  }

  /** How long it is not to be asked; zero if it can be. */
  Duration pauseLeft(Now now) {
    return now.hasPassed(pause, pausedNanos) ? Duration.ZERO : pause.minus(now.since(pausedNanos));
  }

  /** Its ledger has nothing below this number, as far as is known. */
  long absentBelow(Now now) {
    return now.hasPassed(ABSENCE_MEMORY, absentNanos) ? 0 : absentBelow;
  }

  /** The lowest number that it is known to have; the highest of all if none is. */
  long present() {
    return present;
  }

  /** It has returned the first block of a range, and maybe more. */
  void answered(RemoteStateRequest range) {
    hasAnswered = true;
    silences = 0;
    pauses = 0;
    present = lower(present, range.first());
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

  /** It has answered without the first block of a range. */
  void lacks(long first, Now now) {
    silences = 0;
    pauses = 0;
    absentBelow = higher(absentBelow(now), first + 1);
    absentNanos = now.elapsedNanos();
    present = isBelow(first, present) ? present : HIGHEST;
  }

  /** It has not answered in time. */
  void silent(RemoteStateRequest range, Now now) {
    if (grown) {
      answersBeforeGrowth =
          Math.min(answersBeforeGrowth * LATER_GROWTH_FACTOR, MAX_ANSWERS_BEFORE_GROWTH);
      grown = false;
    } else {
      silences++;
    }
    if (range.first() == range.last()) {
      pause(now);
    }
    answersWithSpan = 0;
    span = (range.last() - range.first()) / 2;
  }

  /** It is not to be asked for a moment: for one second first, then twice as long each time. */
  void pause(Now now) {
    long millis = Math.min(1_000L << Math.min(pauses, MAX_DOUBLINGS), MAX_PAUSE_MILLIS);
    pause = Duration.ofMillis(millis - randomness.nextInt((int) millis / JITTER_FRACTION));
    pausedNanos = now.elapsedNanos();
    pauses++;
  }
}
