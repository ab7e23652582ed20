// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block.accept;

import static dev.hearsay.domain.id.BlockNumbers.isBelow;

import dev.hearsay.domain.block.BlockAdmission;
import dev.hearsay.domain.block.BlockEvent;
import dev.hearsay.domain.block.BlockMemory;
import dev.hearsay.domain.block.BlockPeers;
import dev.hearsay.domain.block.BlockRange;
import dev.hearsay.domain.block.BlockReports;
import dev.hearsay.domain.block.BlockSettings;
import dev.hearsay.domain.block.BlockTimer;
import dev.hearsay.domain.block.fetch.BlockFetcher;
import dev.hearsay.domain.block.fetch.LazyPush;
import dev.hearsay.domain.block.serve.BlockServer;
import dev.hearsay.domain.block.serve.StateTransferResponder;
import dev.hearsay.domain.block.state.BlockContext;
import dev.hearsay.domain.block.state.BlockGate;
import dev.hearsay.domain.block.state.BlockStore;
import dev.hearsay.domain.block.state.DeliveredBlocks;
import dev.hearsay.domain.block.state.OversizedBlocks;
import dev.hearsay.domain.block.state.PendingBlocks;
import dev.hearsay.domain.block.state.PendingBlocks.Copy;
import dev.hearsay.domain.compression.BlockCompression;
import dev.hearsay.domain.connection.Messenger;
import dev.hearsay.domain.connection.NodeServices;
import dev.hearsay.domain.connection.Reachable;
import dev.hearsay.domain.connection.Rejections;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.event.GossipEvent.BlockRoute;
import dev.hearsay.domain.event.ResourceUsage;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.ReceivedMessage;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.parts.BlockParts;
import dev.hearsay.domain.parts.PartPeers;
import dev.hearsay.domain.port.MessageCryptoService.BlockLink;
import dev.hearsay.domain.port.Scheduler;
import dev.hearsay.domain.time.Now;
import dev.hearsay.domain.trust.BlockCheck;
import dev.hearsay.domain.trust.BlockVerificationQueue;
import dev.hearsay.domain.trust.VerificationResult;
import dev.hearsay.domain.trust.VerifiedBlock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * Manages a node's blocks for one channel. It verifies blocks, delivers each block once, and stores
 * blocks for other peers. Missing blocks are handled by the {@link BlockFetcher}.
 *
 * <pre>
 *   pushed ──┐                                            ┌→ stored, offered to others
 *            ├→ BlockGate: new? room? → verified → new? ──┼→ delivered to subscribers
 *   fetched ─┘                                            └→ forwarded, if it was pushed
 * </pre>
 *
 * <p>Large blocks are pushed in parts. {@link BlockParts} splits a block at the node where it
 * enters the prefix tree, and reassembles it at the other nodes.
 *
 * <p>Blocks can arrive in any order, and each block number is delivered once. If a block fails
 * verification or does not belong to the chain (see {@link HashChain}), its number is not marked as
 * delivered, because another copy may be valid.
 *
 * <p>Not every block is delivered. Blocks that no peer has anymore are skipped, as are the lowest
 * missing blocks if there are more gaps than {@link BlockSettings#rememberedNumbers}. Both cases
 * are reported to the listener and as {@link GossipEvent.BlocksSkipped}. A channel that {@linkplain
 * #requireEveryBlock requires every block} waits instead.
 *
 * <p>Owned by the node loop. Block numbers and heights are unsigned.
 */
public final class ChannelBlocks {

  private static final int SWEEPS_PER_TTL = 100;
  private static final String FORKED = "do not extend the preceding block, which arrived later";

  private final ChannelId channel;
  private final Duration sweepInterval;
  private final Duration lifetime;
  private final Messenger messenger;
  private final Scheduler<BlockTimer> timers;
  private final BlockVerificationQueue verifications;
  private final BlockServer server;
  private final BiConsumer<BlockEvent, Now> listener;
  private final BlockReports reports;
  private final DeliveredBlocks delivered;
  private final PendingBlocks pending;
  private final BlockStore store;
  private final BlockMemory memory;
  private final HashChain chain;
  private final BlockGate gate;
  private final BlockFetcher fetcher;
  private final LazyPush lazyPush;
  private final BlockPeers peers;
  private final BlockParts parts;
  private final DuplicatePushDetector duplicatePushes = new DuplicatePushDetector();
  private boolean stopped;
  private long pushedBlocks;
  private long deliveredBlocks;

  /** The number after the highest block that was delivered or published. */
  private long seenHeight;

  /** The time when the highest delivered block arrived. */
  private long highestNanos;

  /**
   * Creates an instance with no known blocks.
   *
   * @param peers the peers from which blocks may be fetched
   * @param partPeers the peers that accept large blocks in parts
   * @param responder the responder that serves range requests
   * @param memory the memory shared by all of the node's channels
   * @param listener the listener for block events, which may be called from within any method of
   *     this class
   */
  public ChannelBlocks(
      ChannelId channel,
      BlockSettings settings,
      NodeServices<BlockTimer> services,
      BlockPeers peers,
      PartPeers partPeers,
      BlockVerificationQueue verifications,
      StateTransferResponder responder,
      BlockMemory memory,
      BiConsumer<BlockEvent, Now> listener) {
    this.channel = channel;
    this.sweepInterval = settings.store().ttl().dividedBy(SWEEPS_PER_TTL);
    this.lifetime = settings.store().ttl();
    this.messenger = services.messenger();
    this.timers = services.timers();
    this.verifications = verifications;

    this.listener = listener;
    this.reports = new BlockReports(channel, services);
    this.delivered = new DeliveredBlocks(settings.rememberedNumbers());
    this.pending = new PendingBlocks(settings.checks());
    this.store = new BlockStore(settings, services.randomness(), memory.stored());
    this.memory = memory;
    memory.channelJoined();
    this.chain = new HashChain(delivered);
    OversizedBlocks oversized = new OversizedBlocks(channel, settings.checks().maxBlockBytes());
    this.gate = new BlockGate(oversized, delivered, pending, store, memory);
    this.peers = peers;
    this.parts =
        new BlockParts(
            channel,
            settings.checks().maxBlockBytes(),
            settings.checks().maxBytes(),
            memory.parts(),
            services.withTimers(BlockTimer.Parts::new),
            partPeers,
            responder.compression(),
            new Assembled());
    this.server = new BlockServer(channel, store, parts, partPeers, messenger, responder);
    BlockContext context =
        new BlockContext(
            channel, settings, services, peers, delivered, pending, store, gate, parts);
    this.fetcher = new BlockFetcher(context, server, new Fetched());
    this.lazyPush = fetcher.lazyPush();
  }

  /** Starts pulling. Requests from other peers are answered even before this method is called. */
  public void start(Now now) {
    fetcher.start();
    timers.schedule(sweepInterval, new BlockTimer.Sweep());
  }

  /** Stops pulling and discards the stored blocks. All later input is ignored. */
  public void stop() {
    if (stopped) {
      return;
    }
    stopped = true;
    fetcher.stop();
    parts.stop();
    memory.channelLeft();
    store.remove(new BlockRange(0, BlockNumbers.HIGHEST));
  }

  /** Handles a timer. */
  public void timer(BlockTimer timer, Now now) {
    if (stopped) {
      return;
    }
    switch (timer) {
      case BlockTimer.Parts ignored -> parts.tick(now);
      case BlockTimer.Sweep ignored -> {
        store.expire(now);
        withdrawIsolated(now);
        fetcher.timer(timer, now);
        timers.schedule(sweepInterval, timer);
      }
      default -> fetcher.timer(timer, now);
    }
  }

  // ---- calls from the application

  /** Sets the height of the application's ledger. All blocks below it are treated as delivered. */
  public void ledgerHeight(long height, Now now) {
    ledgerHeight(height, Bytes.EMPTY, now);
  }

  /**
   * Sets the ledger height like {@link #ledgerHeight(long, Now)}, and also records the hash of the
   * ledger's last block. The next block must contain this hash.
   */
  public void ledgerHeight(long height, Bytes lastHash, Now now) {
    if (chain.contradictsLedger(height, lastHash)) {
      withdrawFrom(height, FORKED, now);
    }
    delivered.ledgerHolds(height);
    chain.ledgerEndsWith(height, lastHash);
    if (!delivered.maySkip()) {
      store.ledgerHolds(height);
    }
  }

  /**
   * Stores a block published by the application. The block is trusted and is marked as delivered,
   * but is not passed to subscribers. A block that was already delivered or is in the ledger is
   * offered to other peers again.
   *
   * @param link the block's hashes, if known
   * @return the reason if the block is rejected because it does not belong to the chain, or empty
   *     if it was stored
   * @throws IllegalArgumentException if the message is not a data message for this channel
   */
  public Optional<String> publish(SignedMessage message, BlockLink link, Now now) {
    Content.Payload payload = dataOf(message).payload();
    long number = payload.number();
    if (stopped) {
      return Optional.empty();
    }
    Optional<String> problem = chain.problemWith(number, link);
    if (problem.isPresent()) {
      reports.forked("the local publisher", named(number, problem.get()));
      return problem;
    }
    parts.offer(message, number, PkiId.NONE, peers.inTree().size(), now);
    // A leader's ledger may have a block before the leader publishes it.
    boolean isNew = !delivered.isPast(number) || !isBelow(number, seenHeight);
    if (delivered.isPast(number)) {
      chain.remember(number, link);
      store.add(number, message.envelope(), now);
    } else {
      take(number, message.envelope(), link, now);
    }
    if (isNew) {
      seenHeight = BlockNumbers.higher(seenHeight, number + 1);
      reports.delivered(number, payload.block(), BlockRoute.PUBLISHED, PkiId.NONE, Duration.ZERO);
      lazyPush.held(number, BlockRoute.PUBLISHED, now);
      advertise(number, now);
    }
    return problem;
  }

  /**
   * Sets whether the channel has a ledger that stores every block. If so, the channel waits for
   * missing blocks indefinitely instead of skipping them, and serves committed blocks from the
   * ledger.
   */
  public void requireEveryBlock(boolean required) {
    delivered.allowSkipping(!required);
  }

  /** Sets which blocks are accepted, depending on how fast subscribers read. */
  public void setAdmission(BlockAdmission allowed, Now now) {
    if (gate.setAdmission(allowed) && !stopped) {
      fetcher.resume(now);
    }
  }

  // ---- messages from peers

  /**
   * Handles a pushed block.
   *
   * @param message a data message for this channel. It must have a legal tag and come from a peer
   *     whose organization belongs to the channel
   */
  public void receivePushed(ReceivedMessage message, Now now) {
    if (!stopped) {
      long number = dataOf(message.signed()).payload().number();
      PkiId from = message.from().peer().pkiId();
      lazyPush.pushed(number, from, now);
      admit(copyOf(message.signed(), from, BlockRoute.PUSHED, false), message.signed(), now)
          .ifPresent(reason -> {
            reports.rejected(reason, from, gate.detailOf(reason, from, number));
            pushedAgain(number, message.signed(), from, now);
            if (reason == Rejection.KNOWN_BLOCK) {
              duplicatePushes.add();
              fetcher.pushedWhole(
                  number, Math.min(store.sizeOf(number), message.signed().weight()), from, now);
            }
          });
    }
  }

  /**
   * Forwards a pushed block even though this node has already pulled it, because this node's
   * descendants in the prefix tree still depend on the push.
   */
  private void pushedAgain(long number, SignedMessage message, PkiId from, Now now) {
    if (lazyPush.hasOnlyPulled(number)
        && store.get(number).filter(message.envelope()::equals).isPresent()) {
      lazyPush.pushedLate(number);
      forward(message, number, from, now);
    }
  }

  /**
   * Forwards a block. If the sender is outside the prefix tree, this node becomes the root of the
   * tree for this block, as if it had published the block itself.
   */
  private void forward(SignedMessage block, long number, PkiId from, Now now) {
    List<Reachable> tree = peers.inTree();
    if (tree.stream().noneMatch(member -> member.pkiId().equals(from))) {
      parts.offer(block, number, from, tree.size(), now);
    }
    messenger.gossip(block, from, now);
  }

  /** Handles a range request or response from a peer whose organization belongs to the channel. */
  public void receiveStateTransfer(ReceivedMessage message, Now now) {
    if (stopped) {
      return;
    }
    long nonce = message.signed().message().nonce();
    switch (message.content()) {
      case Content.RemoteStateRequest range ->
          server.answerRange(message.from(), nonce, range, now);
      case Content.RemoteStateResponse response ->
          fetcher.receiveRange(nonce, response.payloads(), message.from().peer().pkiId(), now);
      default -> throw new IllegalArgumentException("no state transfer: " + message);
    }
  }

  /** Stops waiting for a peer whose link has closed or could not be opened. */
  public void disconnected(PkiId peer, Now now) {
    if (!stopped) {
      fetcher.disconnected(peer, now);
      parts.disconnected(peer, now);
    }
  }

  // ---- verification

  /**
   * Starts verifying a block.
   *
   * @return the reason if the block is rejected without verification, or empty if it is being
   *     verified
   */
  private Optional<Rejection> admit(Copy copy, SignedMessage message, Now now) {
    Optional<Rejection> rejection = gate.admit(copy, now);
    if (rejection.isEmpty()) {
      verifications.verify(
          new BlockCheck(channel, message, dataOf(message), copy.route(), delivered.floor()),
          copy.from(),
          now,
          (result, later) -> verified(copy, result, later));
    }
    return rejection;
  }

  private Copy copyOf(SignedMessage block, PkiId from, BlockRoute route, boolean isAssembled) {
    Content.Payload payload = dataOf(block).payload();
    int size = Math.max(block.envelope().weight(), BlockCompression.declaredBytes(payload));
    return new Copy(
        payload.number(),
        block.envelope(),
        size,
        BlockCompression.weightOf(block),
        from,
        route,
        isAssembled);
  }

  private void verified(Copy copy, VerificationResult<VerifiedBlock> result, Now now) {
    Duration sinceArrival = pending.complete(copy, now);
    if (stopped) {
      reports.rejected(
          Rejection.CHANNEL_LEFT,
          copy.from(),
          named(copy.number(), "the node left the channel during verification"));
      return;
    }
    switch (result) {
      case VerificationResult.Passed(VerifiedBlock block) -> passed(block, copy, sinceArrival, now);
      case VerificationResult.Failed(Rejection reason, String detail) ->
          failed(copy, reason, detail, now);
    }
  }

  private void passed(VerifiedBlock block, Copy copy, Duration sinceArrival, Now now) {
    long number = block.number();
    if (copy.isAssembled()) {
      parts.valid(number, copy.from());
    }
    if (delivered.isPast(number)) {
      reports.rejected(gate.rejectionOfKnown(number), copy.from(), number);
      fetcher.duplicateVerified(number, now);
      return;
    }
    Optional<String> problem = chain.problemWith(number, block.link());
    if (problem.isPresent()) {
      failed(copy, Rejection.WRONG_PREVIOUS_HASH, problem.get(), now);
    } else {
      deliver(block, copy, sinceArrival, now);
    }
  }

  private void failed(Copy copy, Rejection reason, String detail, Now now) {
    reports.rejected(reason, copy.from(), named(copy.number(), detail));
    if (copy.isAssembled() && reason == Rejection.BAD_BLOCK) {
      parts.invalid(copy.from(), now);
    }
    fetcher.rejected(copy, reason, now);
  }

  // ---- delivery

  /**
   * Delivers a block. A fetched block is forwarded only if a peer has also pushed it in the
   * meantime.
   *
   * <p>Lazy push may request earlier blocks, so it learns of the block after the subscribers, when
   * the gate knows whether they can accept more. The block is advertised last. Otherwise, peers
   * might request a block that is about to be pushed to them.
   */
  private void deliver(VerifiedBlock block, Copy copy, Duration sinceArrival, Now now) {
    long number = block.number();
    take(number, block.message().envelope(), block.link(), now);
    seenHeight = BlockNumbers.higher(seenHeight, number + 1);
    reports.delivered(number, block.block(), copy.route(), copy.from(), sinceArrival);
    if (copy.route() == BlockRoute.PUSHED) {
      pushedBlocks++;
    }
    listener.accept(new BlockEvent.Delivered(block, isBelow(number, delivered.height())), now);
    Optional<PkiId> pusher = lazyPush.held(number, copy.route(), now);
    if (copy.isPushed() && !copy.isAssembled()) {
      fetcher.pushedWhole(number, copy.envelope().weight(), copy.from(), now);
    }
    if (copy.isPushed()) {
      forward(block.message(), number, copy.from(), now);
    } else {
      pusher.ifPresent(peer -> forward(block.message(), number, peer, now));
    }
    advertise(number, now);
  }

  /**
   * A block that is about to be split has its own announcement. A digest would arrive before that
   * announcement, and make members request the block.
   */
  private void advertise(long number, Now now) {
    if (!parts.isQueued(number)) {
      lazyPush.advertise(now);
    }
  }

  /** Marks a new, trusted block as delivered, and offers it to other peers. */
  private void take(long number, Envelope envelope, BlockLink link, Now now) {
    if (chain.displacesNext(number, link)) {
      withdrawFrom(number + 1, FORKED, now);
    }
    deliveredBlocks++;
    duplicatePushes.nextBlock();
    highestNanos = isBelow(number, delivered.proven()) ? highestNanos : now.elapsedNanos();
    long from = delivered.height();
    reportSkipped(from, delivered.add(number), now);
    chain.add(number, link);
    store.add(number, envelope, now);
    fetcher.stored(number, envelope.weight(), now);
  }

  /**
   * Withdraws a delivered block that turned out not to belong to the chain, along with all
   * consecutive blocks after it, so that the correct blocks can be accepted. The block must be
   * above the lowest gap.
   */
  private void withdrawFrom(long number, String reason, Now now) {
    BlockRange fork = new BlockRange(number, delivered.firstMissingFrom(number));
    delivered.remove(fork);
    store.remove(fork);
    chain.remove(fork);
    reports.withdrawn(fork, reason);
    listener.accept(new BlockEvent.Withdrawn(fork), now);
  }

  /**
   * Withdraws the highest blocks if they have expired and no ledger has reached them. An orderer
   * can sign a block with any number, and such a block would otherwise leave a gap forever.
   */
  private void withdrawIsolated(Now now) {
    if (!delivered.maySkip() && delivered.hasGap() && now.hasPassed(lifetime, highestNanos)) {
      long first = delivered.firstAboveLastGap();
      if (peers.ofOwnOrgAbove(first).isEmpty() && peers.ofOtherOrgsAbove(first).isEmpty()) {
        withdrawFrom(first, "follow a gap, and no peer has committed them", now);
      }
    }
  }

  private void reportSkipped(long from, long count, Now now) {
    if (count != 0) {
      long below = delivered.floor();
      reports.skipped(below, count);
      listener.accept(new BlockEvent.Skipped(new BlockRange(from, below)), now);
    }
  }

  // ---- queries

  /**
   * Returns the ranges of blocks that were delivered, are in the ledger, or were skipped, in
   * ascending order.
   */
  public List<BlockRange> past() {
    return delivered.ranges();
  }

  /**
   * A summary of the blocks that have arrived.
   *
   * @param provenHeight the height below which all blocks are known to exist
   * @param delivered the number of delivered blocks, including those that this node published
   * @param pushed the number of delivered blocks that arrived by push
   * @param getsManyCopies whether peers are pushing many duplicates of blocks that this node has
   */
  public record Status(long provenHeight, long delivered, long pushed, boolean getsManyCopies) {}

  /** Returns the current status. */
  public Status status() {
    return new Status(delivered.proven(), deliveredBlocks, pushedBlocks, duplicatePushes.areMany());
  }

  /** Returns the component that fetches missing blocks and answers pull messages. */
  public BlockFetcher fetcher() {
    return fetcher;
  }

  /** Returns the component that sends and receives large blocks in parts. */
  public BlockParts parts() {
    return parts;
  }

  /** Returns the blocks that are offered to other peers. */
  public BlockStore store() {
    return store;
  }

  /** Returns the resource usage of the block store and the part buffers. */
  public List<ResourceUsage> usages(Now now) {
    return Stream.concat(store.usages(now).stream(), parts.usages().stream()).toList();
  }

  private Content.DataMessage dataOf(SignedMessage message) {
    if (message.content() instanceof Content.DataMessage data
        && message.message().channel().equals(channel)) {
      return data;
    }
    throw new IllegalArgumentException("not a block of " + channel + ": " + message);
  }

  private static String named(long number, String detail) {
    return Rejections.describe(Long.toUnsignedString(number), detail);
  }

  /** Receives the blocks that arrive in parts. */
  private final class Assembled implements BlockParts.Owner {

    @Override
    public boolean isPast(long number) {
      return delivered.isPast(number);
    }

    @Override
    public boolean rejectsSize(long number, int bytes, PkiId source) {
      boolean isOversized = gate.oversized().rejects(source, number, bytes);
      if (isOversized) {
        reports.rejected(
            Rejection.OVERSIZED_MESSAGE, source, gate.oversized().explain(source, number));
      }
      return isOversized;
    }

    @Override
    public boolean hasRoomFor(long number, PkiId source) {
      return (delivered.isPast(number) || gate.wants(number)) && !pending.isBusyWith(source);
    }

    @Override
    public void assembled(SignedMessage block, PkiId source, Now now) {
      Copy copy = copyOf(block, source, BlockRoute.PUSHED, true);
      fetcher.assembled(copy.number(), source, now);
      admit(copy, block, now)
          .ifPresent(reason -> {
            reports.rejected(reason, source, gate.detailOf(reason, source, copy.number()));
            fetcher.resume(now);
          });
    }

    @Override
    public void abandoned(Now now) {
      fetcher.resume(now);
    }
  }

  /** Receives fetched blocks, and skips the blocks that the fetcher considers lost. */
  private final class Fetched implements BlockFetcher.Receiver {

    @Override
    public Optional<Rejection> admit(SignedMessage block, PkiId from, Now now) {
      return ChannelBlocks.this.admit(copyOf(block, from, BlockRoute.PULLED, false), block, now);
    }

    @Override
    public void skipBelow(long bound, Now now) {
      long from = delivered.height();
      reportSkipped(from, delivered.skipBelow(bound), now);
    }
  }
}
