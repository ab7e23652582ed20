// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block;

import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.time.Now;
import java.util.Optional;

/**
 * Rejects blocks before their verification: known ones, too large ones, and those for which
 * subscribers or the verification have no room. Those who fetch blocks ask it beforehand.
 */
final class BlockGate {

  private final int maxBlockBytes;
  private final DeliveredBlocks delivered;
  private final PendingBlocks pending;
  private final BlockStore store;
  private final LookAhead lookAhead = new LookAhead();
  private BlockAdmission admission = BlockAdmission.ALL;

  BlockGate(int maxBlockBytes, DeliveredBlocks delivered, PendingBlocks pending, BlockStore store) {
    this.maxBlockBytes = maxBlockBytes;
    this.delivered = delivered;
    this.pending = pending;
    this.store = store;
  }

  /** Sets which blocks are accepted; returns whether that is more than before. */
  boolean setAdmission(BlockAdmission allowed) {
    boolean wider = allowed.compareTo(admission) < 0;
    admission = allowed;
    return wider;
  }

  /** How far ahead ranges are requested, and blocks are accepted while subscribers lag behind. */
  LookAhead lookAhead() {
    return lookAhead;
  }

  /** Whether a block with this number would be accepted now. */
  boolean wants(long number) {
    return rejectionOf(number).isEmpty();
  }

  /** Whether any pulled block would be accepted. */
  boolean mayPull() {
    return switch (admission) {
      case ALL -> true;
      case MISSING -> delivered.hasGap();
      case NONE -> false;
    };
  }

  /**
   * Admits a block to verification. An assembled block is admitted even if it is known, because the
   * result tells whether its source has really spread the block.
   *
   * @return why it is rejected; empty if it is admitted
   */
  Optional<Rejection> admit(PendingBlocks.Copy copy, Now now) {
    Optional<Rejection> rejection = rejectionOf(copy.number());
    if (rejection.isPresent() && !(copy.isAssembled() && delivered.isPast(copy.number()))) {
      return rejection;
    }
    if (copy.envelope().weight() > maxBlockBytes) {
      return Optional.of(Rejection.OVERSIZED_MESSAGE);
    }
    return pending.admit(copy, now);
  }

  /** Why a block with this number would be rejected, whatever it contains. */
  private Optional<Rejection> rejectionOf(long number) {
    boolean admitted =
        switch (admission) {
          case ALL -> true;
          case MISSING -> delivered.isMissing(number, lookAhead.blocks());
          case NONE -> false;
        };
    if (!admitted) {
      return Optional.of(Rejection.SUBSCRIBER_FULL);
    }
    return delivered.isPast(number) ? Optional.of(rejectionOfKnown(number)) : Optional.empty();
  }

  /** The reason for rejecting a block that was delivered, is in the ledger, or was given up. */
  Rejection rejectionOfKnown(long number) {
    return delivered.isOld(number) && !store.contains(number)
        ? Rejection.OLD_BLOCK
        : Rejection.KNOWN_BLOCK;
  }
}
