// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block.state;

import static dev.hearsay.domain.id.BlockNumbers.isBelow;
import static dev.hearsay.domain.message.Rejection.WRONG_PREVIOUS_HASH;

import dev.hearsay.domain.block.BlockAdmission;
import dev.hearsay.domain.block.BlockMemory;
import dev.hearsay.domain.block.RequiredBlocks;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.limit.BoundedCollections;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.time.Now;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Rejects blocks before verification if they are already known, if they are too large, if
 * subscribers cannot keep up, or if verification is at capacity. Components that fetch blocks
 * consult the gate before sending a request. The gate also remembers why the blocks that the
 * channel waits for were rejected.
 */
public final class BlockGate {

  private static final int MAX_REMEMBERED = 1_024;

  private final ChannelId channel;
  private final OversizedBlocks oversized;
  private final DeliveredBlocks delivered;
  private final DeliveredBlocks received;
  private final PendingBlocks pending;
  private final BlockStore store;
  private final LookAhead lookAhead;
  private final UnverifiedSenders unverified;
  private final Map<Long, Rejection> rejections = BoundedCollections.map(MAX_REMEMBERED);
  private final Set<PkiId> withUselessHistory = BoundedCollections.set(MAX_REMEMBERED);
  private BlockAdmission admission = BlockAdmission.ALL;
  private boolean acceptsSkipped;

  public BlockGate(
      ChannelId channel,
      OversizedBlocks oversized,
      DeliveredBlocks delivered,
      DeliveredBlocks received,
      PendingBlocks pending,
      BlockStore store,
      BlockMemory memory) {
    this.channel = channel;
    this.oversized = oversized;
    this.delivered = delivered;
    this.received = received;
    this.pending = pending;
    this.store = store;
    this.lookAhead = new LookAhead(memory);
    this.unverified = new UnverifiedSenders();
  }

  /** Sets which blocks are accepted, and returns whether the new setting is more permissive. */
  public boolean setAdmission(BlockAdmission allowed) {
    boolean wider = allowed.compareTo(admission) < 0;
    admission = allowed;
    lookAhead.restrictToOneBlock(allowed == BlockAdmission.NEXT);
    return wider;
  }

  /** Returns the record of delivered blocks in which skipped blocks remain missing. */
  public DeliveredBlocks received() {
    return received;
  }

  /** From now on, accepts the skipped blocks that the ledger does not have. */
  public void acceptSkipped() {
    acceptsSkipped = true;
  }

  /**
   * Returns whether a block is {@linkplain DeliveredBlocks#isPast past}, and is not wanted late.
   */
  public boolean isSettled(long number) {
    return delivered.isPast(number) && (!acceptsSkipped || received.isPast(number));
  }

  /**
   * Returns the look-ahead limit, which determines how far beyond the lowest missing block this
   * node requests ranges. While subscribers are lagging, the same limit applies to the blocks that
   * the node accepts.
   */
  public LookAhead lookAhead() {
    return lookAhead;
  }

  /** Returns the copies that are too large, and should not be requested again. */
  public OversizedBlocks oversized() {
    return oversized;
  }

  /** Returns the peers whose latest block made the crypto adapter fail. */
  public UnverifiedSenders unverified() {
    return unverified;
  }

  /**
   * Returns whether a rejection says nothing about the block, because the crypto adapter failed or
   * had too many blocks to verify.
   */
  public static boolean leavesUnverified(Rejection reason) {
    return reason == Rejection.CRYPTO_ADAPTER_FAILED || reason == Rejection.OVERLOADED;
  }

  /** Records that a peer's copy of a block was rejected, before or after its verification. */
  public void rejected(Rejection reason, PkiId from, long number) {
    if (reason == Rejection.BAD_BLOCK || reason == Rejection.EARLY_BLOCK) {
      failedToSupply(from, number);
    }
    // Above a gap, a wrong previous hash may be the fault of the predecessor.
    boolean isAwaited =
        number == delivered.required().unwantedBelow() || number == delivered.firstRequired();
    if (reason != Rejection.KNOWN_BLOCK
        && (number == delivered.height() || (isAwaited && reason != WRONG_PREVIOUS_HASH))) {
      rejections.merge(number, reason, (old, latest) -> old == WRONG_PREVIOUS_HASH ? old : latest);
    }
  }

  /** Records that a peer's copy of a block is invalid, or that the peer does not send it. */
  public void failedToSupply(PkiId peer, long number) {
    if (isBelow(number, delivered.required().endOfUnwantedHistory())) {
      withUselessHistory.add(peer);
    }
  }

  /**
   * Returns why the latest copy of a block was rejected, not counting duplicates. A wrong previous
   * hash is never replaced, because no other reason proves a fork. Reasons are recorded only for
   * the lowest missing block, the first required block and the first wanted block.
   */
  public Optional<Rejection> latestRejectionOf(long number) {
    return Optional.ofNullable(rejections.get(number));
  }

  /**
   * Returns the lowest block from {@code start} on that is worth requesting from a peer. Once a
   * peer has {@linkplain #failedToSupply failed to supply} a block in the {@linkplain
   * RequiredBlocks#endOfUnwantedHistory unwanted history}, the peer counts as lacking all of that
   * history. A search for the blocks that can be verified would have no bound, because removed and
   * remaining orderers may have signed in any order.
   */
  public long firstUseful(long start, PkiId peer) {
    long end = delivered.required().endOfUnwantedHistory();
    return isBelow(start, end) && withUselessHistory.contains(peer) ? end : start;
  }

  /** Records a peer's copy that was not admitted, and returns the detail for its report. */
  public String notAdmitted(Rejection reason, PkiId from, long number) {
    rejected(reason, from, number);
    return switch (reason) {
      case OVERSIZED_MESSAGE -> oversized.explain(from, number);
      case SUBSCRIBER_FULL ->
          "block " + Long.toUnsignedString(number) + ": " + describeBacklog(channel);
      case WAITING_FOR_BLOCK -> describeGap(channel, delivered.height());
      default -> Long.toUnsignedString(number);
    };
  }

  /**
   * Describes a full subscriber for the log.
   *
   * @param channel the subscriber's channel, or none if it reads the blocks of all channels
   */
  public static String describeBacklog(ChannelId channel) {
    return (channel.isNone() ? "a subscriber to all channels" : "channel " + channel)
        + " has too many unread blocks";
  }

  /** Describes for the log the missing block behind which the subscribers have run out of room. */
  public static String describeGap(ChannelId channel, long missing) {
    return Long.toUnsignedString(missing) + " of channel " + channel;
  }

  /**
   * Returns the missing block if later blocks are rejected only because the subscribers must hold
   * them until that block arrives. The subscribers are then not slow. A ledger that keeps up with
   * state transfer may still be storing the blocks that were fetched last.
   */
  public OptionalLong awaitedBlock() {
    return admission != BlockAdmission.ALL && delivered.isLedgerNearGap(lookAhead.blocks())
        ? OptionalLong.of(delivered.height())
        : OptionalLong.empty();
  }

  /** Returns whether later blocks are rejected, and the ledger has every block below the gap. */
  public boolean isFullAtGap() {
    return admission != BlockAdmission.ALL && delivered.isLedgerNearGap(/* untaken= */ 0);
  }

  /** Returns whether a block with this number would currently be accepted. */
  public boolean wants(long number) {
    return rejectionOf(number).isEmpty();
  }

  /** Returns whether at least one pulled block could currently be accepted. */
  public boolean mayPull() {
    return switch (admission) {
      case ALL, NEAR, NEXT -> true;
      case MISSING -> delivered.hasGap();
      case NONE -> false;
    };
  }

  /**
   * Admits a block for verification. A block that the extension has assembled is admitted even if
   * it is already known, because verifying it shows whether its source distributed a valid block.
   *
   * @return the reason if the block is rejected, or empty if it is admitted
   */
  public Optional<Rejection> admit(PendingBlocks.Copy copy, Now now) {
    Optional<Rejection> rejection = rejectionOf(copy.number());
    if (rejection.isPresent()
        && !(copy.isAssembled() && delivered.isPast(copy.number()))
        && !isOnlyLaterBlock(copy)) {
      return rejection;
    }
    if (oversized.rejects(copy.from(), copy.number(), copy.size())) {
      return Optional.of(Rejection.OVERSIZED_MESSAGE);
    }
    unverified.verifying(copy.from(), now);
    return pending.admit(copy, now);
  }

  /**
   * Returns whether a copy is the one later block that fits however short memory is. Without a
   * later block, the channel could not skip. A pushed copy does not qualify, because every busy
   * channel would then hold a block beyond the limit.
   */
  private boolean isOnlyLaterBlock(PendingBlocks.Copy copy) {
    return admission == BlockAdmission.NEXT
        && !copy.isPushed()
        && delivered.floor() == delivered.proven()
        && isBelow(delivered.height(), copy.number())
        && pending.firstAbove(delivered.height()).isEmpty();
  }

  /** Returns the reason, if any, to reject a block with this number regardless of its content. */
  private Optional<Rejection> rejectionOf(long number) {
    boolean admitted =
        switch (admission) {
          case ALL ->
              !delivered.isFull()
                  || delivered.isPast(number)
                  || delivered.isMissing(number, lookAhead.blocks());
          case MISSING -> delivered.isMissing(number, lookAhead.blocks());
          case NEAR, NEXT ->
              isBelow(number - delivered.height(), lookAhead.blocks()) || delivered.isPast(number);
          case NONE -> false;
        };
    if (!admitted) {
      return Optional.of(
          awaitedBlock().isPresent() && number != delivered.height()
              ? Rejection.WAITING_FOR_BLOCK
              : Rejection.SUBSCRIBER_FULL);
    }
    return isSettled(number) ? Optional.of(rejectionOfKnown(number)) : Optional.empty();
  }

  /**
   * Returns the rejection reason for a block that was delivered, is in the ledger, or was skipped.
   */
  public Rejection rejectionOfKnown(long number) {
    return delivered.isOld(number) && !store.contains(number)
        ? Rejection.OLD_BLOCK
        : Rejection.KNOWN_BLOCK;
  }
}
