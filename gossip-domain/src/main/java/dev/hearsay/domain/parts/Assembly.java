// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.parts;

import dev.hearsay.domain.connection.Reachable;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.parts.PartMessage.Announcement;
import dev.hearsay.domain.parts.PartMessage.Part;
import dev.hearsay.domain.parts.PartMessage.Status;
import dev.hearsay.domain.time.Now;
import dev.hearsay.domain.time.SlowLink;
import java.time.Duration;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * One block that this node is receiving in parts: collects them, forwards its own share, and
 * decides when the rest is late. All parts are authenticated before they get here.
 *
 * <p>No bandwidth is configured or measured. The relays are compared with each other instead: when
 * half of the shares are complete, the others get 40% more time. Only if nothing arrives at all
 * does a timeout for a slow link apply.
 */
final class Assembly {

  /** Delays in scheduling and on the network make shorter deadlines meaningless. */
  private static final long MIN_GRACE_NANOS = Duration.ofMillis(100).toNanos();

  private static final int GRACE_PERCENT = 40;
  private static final int PAUSES_BEFORE_GIVING_UP = 3;

  /** A source cannot make a relay send more than so many copies of a block. */
  private static final int MAX_FORWARDED_COPIES = 4;

  private final PartServices services;
  private final Announcement announcement;
  private final Layout layout;
  private final Reachable source;
  private final List<Reachable> others;

  private final TreeMap<Integer, Bytes> parts = new TreeMap<>();
  private final Map<Integer, Integer> partsPerShare = new HashMap<>();
  private int completeShares;
  private long bytes;
  private boolean isFinished;

  private final BitSet forwarded = new BitSet();
  private long forwardableBytes;

  private long firstPartNanos;
  private long graceNanos;
  private long graceFromNanos;
  private long pauseFromNanos;
  private long giveUpNanos;
  private int requests;

  /**
   * An assembly without parts.
   *
   * @param others the members to which this node forwards its share
   */
  Assembly(
      PartServices services,
      Announcement announcement,
      Reachable source,
      List<Reachable> others,
      Now now) {
    this.services = services;
    this.announcement = announcement;
    this.layout = announcement.manifest().layout();
    this.source = source;
    this.others = others;
    long fairShare = Math.max(layout.size() / (others.size() + 1), 2 * Layout.MIN_PART_BYTES);
    this.forwardableBytes = MAX_FORWARDED_COPIES * fairShare;
    this.pauseFromNanos = now.elapsedNanos();
    this.giveUpNanos = latestGiveUpNanos(now);
  }

  Manifest manifest() {
    return announcement.manifest();
  }

  /** The memory of the announcement. */
  int weight() {
    return announcement.signed().weight();
  }

  // ---- parts

  /** Forwards a part that the source has dealt to this node, but not twice. */
  void forward(Part part, Now now) {
    if (forwarded.get(part.index()) || others.isEmpty()) {
      return;
    }
    if (part.bytes().length() > forwardableBytes) {
      String detail = manifest().block() + ": more parts to relay than a fair share";
      services.rejections().add(Rejection.OVERLOADED, source.pkiId(), detail);
      return;
    }
    if (forwarded.isEmpty()) {
      services.reportCopies(
          manifest().number(), Math.round(others.size() / (float) layout.shares()));
    }
    forwarded.set(part.index());
    forwardableBytes -= part.bytes().length();
    SignedMessage copy =
        services
            .codec()
            .encode(new Part(announcement, part.index(), part.bytes(), part.proof(), false));
    others.forEach(member -> services.send(member, copy, now));
  }

  /** Stores a part; false if it is not needed. */
  boolean add(Part part, Now now) {
    if (isFinished || parts.containsKey(part.index())) {
      return false;
    }
    firstPartNanos = parts.isEmpty() ? now.elapsedNanos() : firstPartNanos;
    parts.put(part.index(), part.bytes().compact());
    bytes += part.bytes().length();
    if (partsPerShare.merge(layout.shareOf(part.index()), 1, Integer::sum) == layout.rounds()
        && ++completeShares == (layout.shares() + 1) / 2) {
      long took = now.elapsedNanos() - firstPartNanos;
      graceNanos = Math.max(MIN_GRACE_NANOS, took * GRACE_PERCENT / 100);
      graceFromNanos = now.elapsedNanos();
    }
    return true;
  }

  boolean hasParts() {
    return completeShares > 0 || !parts.isEmpty();
  }

  boolean isComplete() {
    return parts.size() == layout.parts();
  }

  /** The bytes of the stored parts. */
  long bytes() {
    return bytes;
  }

  /** The parts in order, concatenated. */
  Bytes whole() {
    return Bytes.concat(parts.values());
  }

  /** Releases the parts, and tells the source that this node needs no more. */
  void finish(Now now) {
    isFinished = true;
    parts.clear();
    bytes = 0;
    sendStatus(new BitSet(), now);
  }

  // ---- deadlines

  /**
   * A part of this block or of an earlier block of the same source has arrived. Each part earns as
   * much time as it takes on a slow link, so a trickle cannot keep the assembly alive.
   */
  void progressed(Assembly of, int partBytes, Now now) {
    pauseFromNanos = now.elapsedNanos();
    giveUpNanos =
        Math.min(giveUpNanos + SlowLink.timeFor(partBytes).toNanos(), latestGiveUpNanos(now));
    // A late share may be queued behind an earlier block, or its repair may be arriving.
    if (equals(of) ? requests > 0 : of.requests == 0) {
      graceFromNanos = now.elapsedNanos();
    }
  }

  private long latestGiveUpNanos(Now now) {
    return now.elapsedNanos() + PAUSES_BEFORE_GIVING_UP * layout.longestPause().toNanos();
  }

  boolean hasExpired(Now now) {
    return now.elapsedNanos() >= giveUpNanos;
  }

  /**
   * Asks the source for the missing parts if they are late. Each request waits four times longer.
   */
  void requestIfLate(Now now) {
    long waitNanos = graceNanos << 2 * Math.min(requests, 4);
    boolean isLate = graceNanos > 0 && now.elapsedNanos() - graceFromNanos >= waitNanos;
    if (isLate || now.hasPassed(layout.longestPause(), pauseFromNanos)) {
      requests += parts.isEmpty() ? 0 : 1;
      graceFromNanos = now.elapsedNanos();
      pauseFromNanos = now.elapsedNanos();
      BitSet missing = new BitSet();
      missing.set(0, layout.parts());
      parts.keySet().forEach(missing::clear);
      sendStatus(missing, now);
    }
  }

  private void sendStatus(BitSet missing, Now now) {
    Status status = new Status(manifest().number(), manifest().root(), missing);
    services.send(source, services.codec().encode(status), now);
  }
}
