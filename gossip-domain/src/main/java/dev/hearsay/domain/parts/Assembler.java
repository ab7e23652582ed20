// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.parts;

import static java.util.Objects.requireNonNull;

import dev.hearsay.domain.connection.Reachable;
import dev.hearsay.domain.event.ResourceUsage;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.msgstore.MemoryBudget;
import dev.hearsay.domain.parts.PartMessage.Announcement;
import dev.hearsay.domain.parts.PartMessage.Part;
import dev.hearsay.domain.time.Now;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The receiving side of the protocol that distributes large blocks in parts. It holds a {@link
 * PartialBlock} for each announced block that this node needs.
 *
 * <pre>
 *   announced ─┬→ open ─┬─ complete, owner has room ────┬→ finished (acknowledged)
 *              │        ├─ block arrived another way ───┤
 *              │        ├─ evicted to free memory ──────┘
 *              │        └─ expired → forgotten
 *              └→ not needed, or too large (acknowledged)
 * </pre>
 *
 * <p>A complete block stays open while verification or a subscriber is behind, because a rejected
 * block would have to be sent again. See {@code RecoveryScenario.SLOW_DISKS}.
 *
 * <p>A node relays parts only for blocks that it also assembles. If such a block is never completed
 * or turns out to be invalid, the source's {@link Reputation} suffers. The parts and the
 * announcements count toward the node's {@link PartBudgets}. A source that has to give way loses
 * its newest block.
 */
final class Assembler {

  private static final int MAX_OPEN_PER_SOURCE = 512;
  private static final int MAX_FINISHED = 256;

  /** A block that needs no more parts. The partial block is null if no part was ever needed. */
  private record Finished(int weight, @Nullable PartialBlock partial) {}

  private final PartServices services;
  private final BlockParts.Owner owner;
  private final LongPredicate isNeeded;
  private final Reputation reputation;
  private final PartBudgets budgets;
  private final Forwarder forwarder;
  private final MemoryBudget.Holder parts = this::evictParts;
  private final MemoryBudget.Holder announcements = this::evictAnnouncement;
  private final Map<PkiId, NavigableMap<Long, PartialBlock>> open = new LinkedHashMap<>();

  /**
   * Finished blocks. They are kept so that this node can recognize late parts, and can still
   * forward parts that the source reassigns to it.
   */
  private final SequencedMap<Manifest, Finished> finished = new LinkedHashMap<>();

  /**
   * The finished blocks that were completed. If this node has queued one of these blocks for
   * sending, it continues to defer to the source that sent the completed copy while that copy is
   * being verified.
   */
  private final Map<Long, PartialBlock> completed = new HashMap<>();

  Assembler(
      PartServices services,
      BlockParts.Owner owner,
      LongPredicate isNeeded,
      Reputation reputation,
      PartBudgets budgets,
      Forwarder forwarder) {
    this.services = services;
    this.owner = owner;
    this.isNeeded = isNeeded;
    this.reputation = reputation;
    this.budgets = budgets;
    this.forwarder = forwarder;
  }

  /** Returns whether the manifest's signature has already been verified. */
  boolean knows(Manifest manifest) {
    return find(manifest).isPresent() || finished.containsKey(manifest);
  }

  private Optional<PartialBlock> find(Manifest manifest) {
    return Optional.ofNullable(of(manifest.source()).get(manifest.number()))
        .filter(partial -> partial.manifest().equals(manifest))
        .or(() -> Optional.ofNullable(finished.get(manifest)).map(Finished::partial));
  }

  private NavigableMap<Long, PartialBlock> of(PkiId source) {
    NavigableMap<Long, PartialBlock> known = open.get(source);
    return known != null ? known : new TreeMap<>(BlockNumbers.ORDER);
  }

  private Stream<PartialBlock> incompleteOf(PkiId source) {
    return of(source).values().stream().filter(partial -> !partial.isComplete());
  }

  // ---- authenticated messages

  /**
   * Starts tracking a partial block for a new manifest, or acknowledges the block if this node
   * already has it or cannot accept its size. Without an acknowledgment, the block would hold up
   * the source's later blocks.
   */
  void begin(Announcement announcement, Reachable source, Now now) {
    Manifest manifest = announcement.manifest();
    PartialBlock partial = new PartialBlock(services, announcement, source, now);
    if (!isNeeded.test(manifest.number())
        || owner.rejectsSize(manifest.number(), manifest.layout().size(), manifest.source())) {
      remember(manifest, new Finished(weightOf(partial), null));
      services.sendStatus(source, manifest, new BitSet(), now);
    } else if (of(source.pkiId()).containsKey(manifest.number())) {
      reject(Rejection.BAD_PART, manifest, "announced again with different contents");
    } else if (of(source.pkiId()).size() == MAX_OPEN_PER_SOURCE) {
      reject(Rejection.OVERLOADED, manifest, "too many announced blocks");
    } else {
      budgets.announcements().charge(announcements, source.pkiId(), weightOf(partial));
      open.computeIfAbsent(source.pkiId(), this::of).put(manifest.number(), partial);
    }
    budgets.announcements().enforce(now);
  }

  private static int weightOf(PartialBlock partial) {
    return partial.weight() + PartBudgets.OVERHEAD_BYTES;
  }

  void receive(Announcement announcement, PkiId from) {
    find(announcement.manifest()).ifPresent(partial -> partial.heardFrom(from));
  }

  void receive(Part part, PkiId from, Now now) {
    receive(part.announcement(), from);
    Manifest manifest = part.announcement().manifest();
    PartialBlock partial = find(manifest).orElse(null);
    if (partial != null
        && part.isDealt()
        && from.equals(manifest.source())
        && reputation.mayRelayFor(from, now)) {
      partial.forward(part, forwarder, now);
    }
    if (partial == null || !partial.add(part, now)) {
      services.rejections().add(Rejection.KNOWN_BLOCK, from, "a part of " + manifest.block());
    } else {
      added(partial, part, now);
    }
    budgets.parts().enforce(now);
  }

  private void added(PartialBlock partial, Part part, Now now) {
    Manifest manifest = partial.manifest();
    budgets.parts().charge(parts, manifest.source(), part.bytes().length());
    for (PartialBlock later : of(manifest.source()).tailMap(manifest.number(), false).values()) {
      later.partOfEarlierBlockArrived(part, now);
    }
    if (partial.isComplete()) {
      handOver(manifest.source(), now);
      if (!partial.isFinished()) {
        partial.reportHeld(now);
      }
    }
  }

  /** Passes a source's complete blocks to the owner, lowest first, as far as it has room. */
  private void handOver(PkiId source, Now now) {
    for (PartialBlock partial : List.copyOf(of(source).values())) {
      if (partial.isComplete() && owner.hasRoomFor(partial.manifest().number(), source)) {
        handOver(partial, now);
      }
    }
  }

  private void handOver(PartialBlock partial, Now now) {
    Manifest manifest = partial.manifest();
    Optional<SignedMessage> block = services.codec().block(manifest, partial.whole());
    finish(partial, now);
    if (block.isPresent()) {
      completed.put(manifest.number(), partial);
      owner.assembled(block.get(), manifest.source(), now);
    } else {
      reject(Rejection.BAD_BLOCK, manifest, "the parts do not form this block");
      reputation.sentInvalidBlock(manifest.source(), now);
      owner.abandoned(now);
    }
  }

  // ---- memory

  private void evictParts(PkiId source, Now now) {
    PartialBlock victim =
        of(source).descendingMap().values().stream()
            .filter(PartialBlock::hasStarted)
            .findFirst()
            .orElseThrow();
    reject(Rejection.OVERLOADED, victim.manifest(), "too many bytes of incomplete blocks");
    countAgainstSource(victim, now);
    finish(victim, now);
    owner.abandoned(now);
  }

  /** Forgets the source's oldest finished block or, if there is none, its newest open block. */
  private void evictAnnouncement(PkiId source, Now now) {
    Optional<Manifest> old =
        finished.keySet().stream().filter(each -> each.source().equals(source)).findFirst();
    if (old.isPresent()) {
      forget(old.get());
      return;
    }
    PartialBlock victim = of(source).lastEntry().getValue();
    reject(Rejection.OVERLOADED, victim.manifest(), "too many announced blocks");
    close(victim);
    if (victim.hasForwarded()) {
      countAgainstSource(victim, now);
    }
    owner.abandoned(now);
  }

  // ---- deadlines

  /**
   * Hands over the blocks that were waiting for room, requests overdue parts, and stops tracking
   * blocks that have expired or are no longer needed.
   *
   * @param backlogNanos how long this check has waited behind other input or a pause
   */
  void check(long backlogNanos, Now now) {
    List.copyOf(open.keySet()).forEach(source -> handOver(source, now));
    for (PartialBlock partial : open.keySet().stream().flatMap(this::incompleteOf).toList()) {
      partial.postpone(backlogNanos, now);
      if (!isNeeded.test(partial.manifest().number())) {
        finish(partial, now);
        if (partial.hasForwarded()) {
          countAgainstSource(partial, now);
        }
      } else if (partial.hasExpired(now)) {
        abandon(partial, now);
      } else {
        partial.check(now);
      }
    }
  }

  /**
   * Stops relying on a source's open blocks, although relays may still complete them. The blocks
   * count against the source, which could otherwise disconnect to get away with false
   * announcements. Waiting for a dead source's blocks to expire would keep the node from fetching
   * them. See {@code RecoveryScenario.LEADER_KILLED_DURING_PARTS}.
   */
  void disconnected(PkiId source, Now now) {
    List<PartialBlock> incomplete = incompleteOf(source).toList();
    if (incomplete.stream().anyMatch(PartialBlock::isPromised)) {
      incomplete.forEach(PartialBlock::withdrawPromise);
      reputation.leftIncomplete(source, now);
      owner.abandoned(now);
    }
  }

  /**
   * Abandons an expired block. The block's source is not blamed if it deferred to another source
   * that was sending the same block.
   */
  private void abandon(PartialBlock partial, Now now) {
    Manifest manifest = partial.manifest();
    close(partial);
    boolean hasYielded =
        !partial.hasStarted() && reliableCopiesOf(manifest.number(), now).findAny().isPresent();
    if (partial.isPromised() && !hasYielded) {
      reject(Rejection.INCOMPLETE_BLOCK, manifest, "its parts have stopped arriving");
      countAgainstSource(partial, now);
      owner.abandoned(now);
    }
  }

  private void countAgainstSource(PartialBlock unfinished, Now now) {
    if (unfinished.isPromised() && !unfinished.isComplete()) {
      reputation.leftIncomplete(unfinished.manifest().source(), now);
    }
  }

  private void finish(PartialBlock partial, Now now) {
    close(partial);
    partial.finish(now);
    remember(partial.manifest(), new Finished(weightOf(partial), partial));
  }

  private void remember(Manifest manifest, Finished block) {
    finished.put(manifest, block);
    budgets.announcements().charge(announcements, manifest.source(), block.weight());
    if (finished.size() > MAX_FINISHED) {
      forget(finished.firstEntry().getKey());
    }
  }

  private void forget(Manifest manifest) {
    Finished block = requireNonNull(finished.remove(manifest));
    completed.remove(manifest.number(), block.partial());
    budgets.announcements().charge(announcements, manifest.source(), -block.weight());
  }

  private void close(PartialBlock partial) {
    PkiId source = partial.manifest().source();
    of(source).remove(partial.manifest().number());
    open.values().removeIf(Map::isEmpty);
    budgets.announcements().charge(announcements, source, -weightOf(partial));
    budgets.parts().charge(parts, source, -partial.bytes());
  }

  private void reject(Rejection reason, Manifest manifest, String detail) {
    services.rejections().add(reason, manifest.source(), manifest.block() + ": " + detail);
  }

  void stop() {
    open.clear();
    finished.clear();
    completed.clear();
    budgets.parts().release(parts);
    budgets.announcements().release(announcements);
  }

  // ---- queries

  boolean isIdle() {
    return open.isEmpty();
  }

  /** Returns whether the block's parts are expected from a reliable source. */
  boolean expects(long number) {
    return open.values().stream()
        .map(all -> all.get(number))
        .anyMatch(each -> each != null && isExpected(each));
  }

  /** Returns the lowest block that this node {@linkplain #expects expects}. */
  Optional<Long> firstExpected() {
    return open.values().stream()
        .flatMap(all -> all.values().stream().filter(this::isExpected).findFirst().stream())
        .map(partial -> partial.manifest().number())
        .min(BlockNumbers.ORDER);
  }

  private boolean isExpected(PartialBlock partial) {
    return isReliable(partial) && !partial.isOverdue();
  }

  private boolean isReliable(PartialBlock partial) {
    return partial.isPromised() && reputation.isReliable(partial.manifest().source());
  }

  /**
   * Returns the copies of a block that come from reliable sources and are either incomplete or
   * recently completed.
   */
  Stream<PartialBlock> reliableCopiesOf(long number, Now now) {
    return Stream.concat(open.values().stream(), Stream.of(completed))
        .filter(all -> all.containsKey(number))
        .map(all -> requireNonNull(all.get(number)))
        .filter(each -> isReliable(each) && !each.hasExpired(now));
  }

  ResourceUsage usage() {
    return new ResourceUsage(
        "bytes of parts of blocks", budgets.parts().bytes(), budgets.parts().maxBytes());
  }
}
