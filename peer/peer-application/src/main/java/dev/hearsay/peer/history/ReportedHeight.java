// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.history;

import static dev.hearsay.domain.id.BlockNumbers.higher;
import static dev.hearsay.domain.id.BlockNumbers.isBelow;

import dev.hearsay.domain.time.Now;
import java.time.Duration;

/**
 * The height that a node believes its orderers to have. An answer is only a claim, because its
 * signatures may depend on a configuration that the ledger has not reached. A claim therefore
 * expires if no blocks follow, and an orderer that agrees with the growing ledger overrules it.
 */
final class ReportedHeight {

  /** How long an answer, or the growth of the ledger, describes the present. */
  static final Duration RECENT = Duration.ofSeconds(10);

  /** How long a height is believed while the ledger does not grow. */
  static final Duration STALL_TIMEOUT = Duration.ofMinutes(5);

  private long value;
  private long answeredNanos;
  private long ledger;
  private long grownNanos;

  /** The last time that the ledger grew, lacked nothing, or had no orderer to get blocks from. */
  private long progressNanos;

  ReportedHeight(long ledger, Now now) {
    this.ledger = ledger;
    this.answeredNanos = now.elapsedNanos();
    this.grownNanos = answeredNanos;
    this.progressNanos = answeredNanos;
  }

  /** Returns the unsigned height, or 0 if none is believed. */
  long value() {
    return value;
  }

  /**
   * Records the ledger's height.
   *
   * @param isCutOff whether the node cannot reach an orderer, so that no block can follow
   * @return whether the believed height has just expired
   */
  boolean observe(long height, boolean isCutOff, Now now) {
    boolean hasGrown = height != ledger;
    ledger = height;
    grownNanos = hasGrown ? now.elapsedNanos() : grownNanos;
    boolean hasExpired =
        !hasGrown && !isCutOff && isAhead() && now.hasPassed(STALL_TIMEOUT, progressNanos);
    value = hasExpired ? 0 : value;
    progressNanos = hasGrown || isCutOff || !isAhead() ? now.elapsedNanos() : progressNanos;
    return hasExpired;
  }

  /**
   * Records an answer. While the ledger is stalled, a lower one may come from a lagging orderer.
   */
  void answer(long height, Now now) {
    boolean overrules = !isFarBelow(ledger, height) && !now.hasPassed(RECENT, grownNanos);
    value = isAhead() && !overrules ? higher(value, height) : height;
    answeredNanos = now.elapsedNanos();
  }

  /** Returns whether the ledger lacks more blocks than may be in transit. */
  boolean isAhead() {
    return isFarBelow(ledger, value);
  }

  /** Returns whether the ledger has reached a recent answer. */
  boolean isReached(Now now) {
    return value != 0 && !isAhead() && !isOlderThan(RECENT, now);
  }

  boolean isOlderThan(Duration age, Now now) {
    return now.hasPassed(age, answeredNanos);
  }

  static boolean isFarBelow(long ledger, long height) {
    return isBelow(ledger + OrdererHeight.TOLERANCE, height);
  }
}
