// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.parts;

import dev.hearsay.domain.connection.Reachable;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.event.ResourceUsage;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.msgstore.MemoryBudget;
import dev.hearsay.domain.parts.PartMessage.Announcement;
import dev.hearsay.domain.parts.PartMessage.Held;
import dev.hearsay.domain.parts.PartMessage.Status;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The sending side of the protocol that distributes large blocks in parts. It queues blocks,
 * compresses and announces them, and starts dealing them (sending their parts) when the {@link
 * DealWindow} has room. If blocks are published faster than the network can carry them, they wait
 * in the queue, and the backlog slows down the publisher.
 *
 * <p>Several sources may have the same block. This node yields to a source that announced the block
 * first or is already sending it. If two sources announce the block at the same time, the source
 * with the lower PKI-ID deals it.
 */
final class Dealer implements MemoryBudget.Holder {

  private static final int MAX_QUEUED = 256;

  /** How long to wait for a competing announcement from another source. */
  private static final Duration CONTEST = Duration.ofMillis(150);

  /**
   * Publishers must wait once the queue is half full, however high their own limit is. The other
   * half is for the blocks that they have already submitted, which a full queue would drop.
   */
  private static final int HEADROOM_FACTOR = 2;

  /** More than any limit on a backlog, but small enough that callers can add other sizes to it. */
  private static final long UNLIMITED_BACKLOG_BYTES = Long.MAX_VALUE / 2;

  /**
   * A block to deal.
   *
   * @param from the peer that pushed the block, or {@link PkiId#NONE} if this node published it
   * @param members the number of members that are expected to need the block, at least one
   */
  record Block(SignedMessage message, long number, PkiId from, int members) {

    Bytes whole() {
      return message.envelope().payload();
    }
  }

  private static final class Queued {
    private final Block block;

    /**
     * The members that get no parts, because they were far behind when the block was announced, or
     * because they responded that they already have the block.
     */
    private final Set<PkiId> leftOut = new HashSet<>();

    /** The block with its signed manifest, or null until the block is announced. */
    private Deal.@Nullable Prepared prepared;

    private long announcedNanos;

    Queued(Block block) {
      this.block = block;
    }
  }

  private final PartServices services;
  private final Assembler assembler;
  private final StartedDeals started;
  private final MemoryBudget budget;
  private final BiConsumer<Block, Now> pushWhole;
  private final SequencedMap<Long, Queued> queue = new LinkedHashMap<>();
  private boolean isPreparing;

  /**
   * Whether to wait for competing announcements. This is true for the first block, because it is
   * not yet known whether there are other sources. It is also true after an announcement from a
   * source with a lower PKI-ID. After the first block, a node that is the only source does not
   * wait.
   */
  private boolean isContested = true;

  /**
   * Creates a dealer with no blocks.
   *
   * @param maxBytes the total size of the parts that a member can buffer
   * @param budget the memory for the queued, in-flight and kept blocks of all channels
   * @param pushWhole the fallback for a block whose manifest cannot be signed
   */
  Dealer(
      PartServices services,
      Assembler assembler,
      long maxBytes,
      MemoryBudget budget,
      BiConsumer<Block, Now> pushWhole) {
    this.services = services;
    this.assembler = assembler;
    this.started = new StartedDeals(services, maxBytes);
    this.budget = budget;
    this.pushWhole = pushWhole;
  }

  // ---- inputs

  /** Queues a block. If the queue is full, the block is dropped and members have to fetch it. */
  void add(Block block, Now now) {
    if (isDealing(block.number())) {
      return;
    }
    if (queue.size() < MAX_QUEUED) {
      queue.put(block.number(), new Queued(block));
      updateBudget();
      budget.enforce(now);
    } else {
      countDrop();
    }
  }

  /**
   * Drops a block that is only kept for repairs. If there is none, drops the newest queued block
   * or, as a last resort, a block in flight.
   */
  @Override
  public void evict(PkiId none, Now now) {
    if (!started.dropOldest(/* inFlight= */ false)) {
      countDrop();
      if (queue.pollLastEntry() == null) {
        started.dropOldest(/* inFlight= */ true);
      }
    }
    updateBudget();
  }

  private void countDrop() {
    String detail = "too many blocks are waiting to be split";
    services.rejections().drop(GossipEvent.Queue.PUSH_BUFFER, Rejection.LANE_FULL, "push", detail);
  }

  private void updateBudget() {
    budget.resize(this, queuedBytes() + started.bytes());
  }

  /** Records that another source has announced a block. */
  void announcedBy(PkiId source) {
    isContested |= precedesSelf(source);
  }

  private boolean precedesSelf(PkiId source) {
    return source.compareTo(services.peers().self()) < 0;
  }

  /** Dequeues a block because another source has already distributed a valid copy. */
  void spreadByOther(long number) {
    queue.remove(number);
    updateBudget();
  }

  void receive(Status status, PkiId member, Now now) {
    Queued queued = queue.get(status.number());
    if (queued != null && status.missing().isEmpty()) {
      queued.leftOut.add(member);
    }
    started.receive(status, member, !queue.isEmpty(), now);
  }

  void receive(Held held, PkiId member, Now now) {
    started.receive(held, member, now);
  }

  void disconnected(PkiId member) {
    started.disconnected(member);
  }

  void stop() {
    queue.clear();
    started.clear();
    updateBudget();
  }

  // ---- progress

  /**
   * Makes as much progress as currently possible: sends parts, starts dealing queued blocks, and
   * requests a signature for the next manifest.
   */
  void advance(Now now) {
    if (isIdle()) {
      return;
    }
    started.advance(now);
    for (Queued next : List.copyOf(queue.values())) {
      if (next.prepared == null || !mayStart(next, next.prepared, now)) {
        break;
      }
      start(next, next.prepared, now);
    }
    updateBudget();
    // Request one signature at a time, so that heartbeats do not queue up behind many manifests.
    if (!isPreparing) {
      queue.values().stream()
          .filter(queued -> queued.prepared == null && !yields(queued, now))
          .findFirst()
          .ifPresent(this::prepare);
    }
  }

  private void prepare(Queued queued) {
    isPreparing = true;
    if (services.mayCompress(queued.block.number())) {
      services
          .compression()
          .compress(queued.block.message(), (compressed, now) -> sign(queued, compressed));
    } else {
      sign(queued, Optional.empty());
    }
  }

  private void sign(Queued queued, Optional<Content.Payload> compressed) {
    Bytes whole = compressed.map(services.codec()::encode).orElse(queued.block.whole());
    Layout usual = started.layoutFor(whole.length(), queued.block.members());
    Layout layout = compressed.isPresent() ? usual.compressed() : usual;
    MerkleTree tree = new MerkleTree(layout.split(whole));
    Manifest manifest =
        new Manifest(
            queued.block.number(),
            services.peers().self(),
            tree.root(),
            layout,
            compressed.isPresent());
    services
        .peers()
        .sign(
            services.codec().draft(manifest),
            (signed, now) ->
                announce(
                    queued,
                    new Deal.Prepared(new Announcement(manifest, signed), whole, tree),
                    now),
            (detail, now) -> signingFailed(queued, detail, now));
  }

  private void announce(Queued queued, Deal.Prepared prepared, Now now) {
    isPreparing = false;
    if (isQueued(queued.block.number())) {
      queued.prepared = prepared;
      queued.announcedNanos = now.elapsedNanos();
      for (Reachable member : services.recipientsOf(prepared.announcement().manifest())) {
        if (started.isFarBehind(member.pkiId()) && services.peers().acceptFlowControl()) {
          queued.leftOut.add(member.pkiId());
        } else {
          services.send(member, prepared.announcement().signed(), now);
        }
      }
    }
    advance(now);
  }

  private void signingFailed(Queued queued, String detail, Now now) {
    isPreparing = false;
    services.metrics().on(new GossipEvent.SigningFailed(detail));
    if (queue.remove(queued.block.number(), queued)) {
      updateBudget();
      pushWhole.accept(queued.block, now);
    }
  }

  private boolean mayStart(Queued queued, Deal.Prepared prepared, Now now) {
    return (!isContested || now.hasPassed(CONTEST, queued.announcedNanos))
        && started.hasRoomFor(prepared.whole().length(), now)
        && !yields(queued, now);
  }

  /**
   * Returns whether another source of the same block takes precedence. A source that announced a
   * much larger size is ignored, because it cannot be sending the same block.
   */
  private boolean yields(Queued queued, Now now) {
    List<PartialBlock> preferred =
        assembler
            .reliableCopiesOf(queued.block.number(), now)
            .filter(other -> other.manifest().layout().size() / 2 <= queued.block.whole().length())
            .filter(other ->
                queued.prepared == null
                    || other.hasStarted()
                    || precedesSelf(other.manifest().source()))
            .toList();
    preferred.forEach(PartialBlock::markHoldingUp);
    return !preferred.isEmpty();
  }

  private void start(Queued queued, Deal.Prepared prepared, Now now) {
    queue.remove(queued.block.number());
    isContested = false;
    List<Reachable> members =
        services.recipientsOf(prepared.announcement().manifest()).stream()
            .filter(member -> !queued.leftOut.contains(member.pkiId()))
            .toList();
    if (!members.isEmpty()) {
      started.start(prepared, members, now);
    }
  }

  // ---- queries

  boolean isIdle() {
    return queue.isEmpty() && started.isEmpty();
  }

  boolean isQueued(long number) {
    return queue.containsKey(number);
  }

  /** Returns whether a block is queued or in flight. */
  boolean isDealing(long number) {
    return isQueued(number) || started.inFlight(number).findAny().isPresent();
  }

  /** Returns whether a block is being dealt, and the member has not acknowledged it yet. */
  boolean isDealingTo(PkiId member, long number) {
    Queued queued = queue.get(number);
    return queued != null
        ? !queued.leftOut.contains(member)
        : started.inFlight(number).anyMatch(deal -> deal.awaits(member));
  }

  private long queuedBytes() {
    return queue.values().stream().mapToLong(queued -> queued.block.whole().length()).sum();
  }

  /**
   * Returns the size of the queued blocks, counting each block once for each member that is
   * expected to need it. The backlog of a congested queue is unlimited.
   */
  long backlogBytes() {
    if (queue.isEmpty()) {
      return 0; // The node asks after each step.
    }
    return isCongested()
        ? UNLIMITED_BACKLOG_BYTES
        : queue.values().stream()
            .mapToLong(queued -> (long) queued.block.whole().length() * queued.block.members())
            .sum();
  }

  private boolean isCongested() {
    return HEADROOM_FACTOR * queue.size() >= MAX_QUEUED
        || HEADROOM_FACTOR * queuedBytes() >= budget.maxBytes();
  }

  ResourceUsage usage() {
    return new ResourceUsage("blocks to be split", queue.size(), MAX_QUEUED);
  }
}
