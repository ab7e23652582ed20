// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.parts;

import dev.hearsay.domain.connection.Reachable;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.parts.PartMessage.Announcement;
import dev.hearsay.domain.parts.PartMessage.Held;
import dev.hearsay.domain.parts.PartMessage.Part;
import dev.hearsay.domain.time.Now;
import dev.hearsay.domain.time.Progress;
import dev.hearsay.domain.time.SlowLink;
import java.time.Duration;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * One block that this node is receiving in parts. It collects the parts, forwards this node's
 * share, and requests parts that are late according to its {@link Deadlines}. All parts are
 * authenticated before they reach this class.
 */
final class PartialBlock {

  /** A source cannot make a relay send more than this many copies of a block. */
  private static final int MAX_FORWARDED_COPIES = 4;

  /**
   * The time for which a source can keep this node from fetching the block elsewhere, no matter
   * what size the source claims for the block. A source that sends faster than 1.5 Mbit/s gets up
   * to {@link Progress#MAX_WAIT_FOR_PUSH}.
   */
  private static final Duration OVERDUE_AFTER = Duration.ofSeconds(20);

  private final PartServices services;
  private final Announcement announcement;
  private final Layout layout;
  private final Reachable source;

  /** The members to which this node forwards its share. */
  private final List<Reachable> others;

  private final Deadlines deadlines;
  private final long createdNanos;

  private final TreeMap<Integer, Bytes> parts = new TreeMap<>();
  private final Map<Integer, Integer> partsPerShare = new HashMap<>();
  private int completeShares;
  private long bytes;

  /** The size of the parts that have arrived for this block and for the blocks ahead of it. */
  private long progressBytes;

  private boolean hasStarted;
  private boolean isOverdue;
  private boolean isFinished;
  private boolean isHoldingUp;

  /**
   * Whether the source itself has sent a message for this block. Anyone can replay a signed
   * manifest, so the manifest counts as a promise to send the block only after this node has heard
   * from the source directly.
   */
  private boolean isPromised;

  private final BitSet forwarded = new BitSet();
  private long forwardableBytes;

  PartialBlock(PartServices services, Announcement announcement, Reachable source, Now now) {
    this.services = services;
    this.announcement = announcement;
    this.layout = announcement.manifest().layout();
    this.source = source;
    this.others =
        services.recipientsOf(announcement.manifest()).stream()
            .filter(member -> !member.pkiId().equals(source.pkiId()))
            .toList();
    long fairShare = Math.max(layout.size() / (others.size() + 1), 2 * Layout.MIN_PART_BYTES);
    this.forwardableBytes = MAX_FORWARDED_COPIES * fairShare * others.size();
    this.createdNanos = now.elapsedNanos();
    this.deadlines = new Deadlines(layout, now);
  }

  Manifest manifest() {
    return announcement.manifest();
  }

  /** Returns the memory used by the announcement. */
  int weight() {
    return announcement.signed().weight();
  }

  /** Records that a member sent a message for this block. */
  void heardFrom(PkiId member) {
    isPromised |= member.equals(source.pkiId());
  }

  void withdrawPromise() {
    isPromised = false;
  }

  boolean isPromised() {
    return isPromised;
  }

  // ---- parts

  /**
   * Forwards a part that the source has dealt to this node. Each part is forwarded at most once.
   */
  void forward(Part part, Forwarder forwarder, Now now) {
    List<Reachable> recipients =
        others.stream().filter(member -> !part.leftOut().contains(member.pkiId())).toList();
    if (forwarded.get(part.index()) || recipients.isEmpty()) {
      return;
    }
    long cost = (long) part.bytes().length() * recipients.size();
    if (cost > forwardableBytes) {
      String detail = manifest().block() + ": more parts to relay than a fair share";
      services.rejections().add(Rejection.OVERLOADED, source.pkiId(), detail);
      return;
    }
    if (forwarded.isEmpty()) {
      services.reportCopies(
          manifest().number(), Math.round(recipients.size() / (float) layout.shares()));
    }
    forwarded.set(part.index());
    forwardableBytes -= cost;
    forwarder.forward(
        new Part(announcement, part.index(), part.bytes(), part.proof(), false), recipients, now);
  }

  /** Stores a part, or returns false if it is not needed. */
  boolean add(Part part, Now now) {
    if (isFinished || parts.containsKey(part.index())) {
      return false;
    }
    if (!hasStarted) {
      hasStarted = true;
      deadlines.firstPartArrived(now);
    }
    deadlines.partArrived(part.bytes().length(), now);
    progressBytes += part.bytes().length();
    parts.put(part.index(), part.bytes().compact());
    bytes += part.bytes().length();
    if (partsPerShare.merge(layout.shareOf(part.index()), 1, Integer::sum) == layout.rounds()
        && ++completeShares == (layout.shares() + 1) / 2) {
      deadlines.halfOfSharesArrived(now);
    }
    return true;
  }

  /** Returns whether any part has arrived, even if the parts have since been released. */
  boolean hasStarted() {
    return hasStarted;
  }

  boolean hasForwarded() {
    return !forwarded.isEmpty();
  }

  boolean isComplete() {
    return parts.size() == layout.parts();
  }

  boolean isFinished() {
    return isFinished;
  }

  /** Returns the total size of the stored parts. */
  long bytes() {
    return bytes;
  }

  /** Returns the parts, concatenated in order. */
  Bytes whole() {
    return Bytes.concat(parts.values());
  }

  /** Tells the source that the block is complete, but that this node has no room for it yet. */
  void reportHeld(Now now) {
    if (services.peers().acceptFlowControl()) {
      Held held = new Held(manifest().number(), manifest().root());
      services.send(source, services.codec().encode(held), now);
    } else {
      services.sendStatus(source, manifest(), new BitSet(), now);
    }
  }

  /** Releases the parts, and tells the source that this node does not need any more. */
  void finish(Now now) {
    isFinished = true;
    parts.clear();
    partsPerShare.clear();
    bytes = 0;
    services.sendStatus(source, manifest(), new BitSet(), now);
  }

  // ---- deadlines

  void partOfEarlierBlockArrived(Part part, Now now) {
    progressBytes += part.bytes().length();
    deadlines.partOfEarlierBlockArrived(part.bytes().length(), now);
  }

  /**
   * Returns whether the block has taken so long that it should also be fetched from any peer that
   * has it.
   */
  boolean isOverdue() {
    return isOverdue;
  }

  void postpone(long nanos, Now now) {
    deadlines.postpone(nanos, now);
  }

  boolean hasStalled(Now now) {
    return !isComplete() && deadlines.hasStalled(now);
  }

  /**
   * Records that this node could send the block itself, so that a stall is reason to give up.
   * Otherwise, the block would wait until the frozen source's copy expires. See {@code
   * RecoveryScenario.LEADER_FROZEN_DURING_PARTS}.
   */
  void markHoldingUp() {
    isHoldingUp = true;
  }

  boolean hasExpired(Now now) {
    return (isHoldingUp && !isFinished)
        ? hasStalled(now)
        : !isComplete() && deadlines.hasExpired(now);
  }

  /** Asks the source for the missing parts if they are late. */
  void check(Now now) {
    boolean isSlow = now.hasPassed(SlowLink.timeFor(progressBytes * 2 / 3), createdNanos);
    isOverdue = now.hasPassed(isSlow ? OVERDUE_AFTER : Progress.MAX_WAIT_FOR_PUSH, createdNanos);
    if (deadlines.isLate(now)) {
      deadlines.requested(now);
      BitSet missing = new BitSet();
      missing.set(0, layout.parts());
      parts.keySet().forEach(missing::clear);
      services.sendStatus(source, manifest(), missing, now);
    }
  }
}
