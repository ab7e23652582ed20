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
import dev.hearsay.domain.block.RequiredBlocks;
import dev.hearsay.domain.block.fetch.BlockFetcher;
import dev.hearsay.domain.block.missing.Arrival;
import dev.hearsay.domain.block.serve.BlockDigests;
import dev.hearsay.domain.block.serve.BlockServer;
import dev.hearsay.domain.block.serve.DigestRequests;
import dev.hearsay.domain.block.serve.StateTransferResponder;
import dev.hearsay.domain.block.state.BlockCarrier;
import dev.hearsay.domain.block.state.BlockContext;
import dev.hearsay.domain.block.state.BlockExtension;
import dev.hearsay.domain.block.state.BlockGate;
import dev.hearsay.domain.block.state.BlockStore;
import dev.hearsay.domain.block.state.DeliveredBlocks;
import dev.hearsay.domain.block.state.OversizedBlocks;
import dev.hearsay.domain.block.state.PendingBlocks;
import dev.hearsay.domain.block.state.PendingBlocks.Copy;
import dev.hearsay.domain.connection.Messenger;
import dev.hearsay.domain.connection.NodeServices;
import dev.hearsay.domain.connection.Rejections;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.event.GossipEvent.BlockRoute;
import dev.hearsay.domain.event.ResourceUsage;
import dev.hearsay.domain.id.BlockId;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.BlockEncoding;
import dev.hearsay.domain.message.ConnectionInfo;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.ReceivedMessage;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.port.MessageCodec;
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
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Takes each of a channel's blocks through five steps, whether the block was pushed or fetched:
 *
 * <ol>
 *   <li><b>Admit</b> the block, unless it is known or there is no room for it.
 *   <li><b>Verify</b> its signatures on another thread, and check that it belongs to the chain.
 *   <li><b>Store</b> it, so that other peers can pull it.
 *   <li><b>Deliver</b> it to the subscribers.
 *   <li><b>Forward</b> it, if it was pushed.
 * </ol>
 *
 * <p>Blocks can arrive in any order, and each block number is delivered once, unless its block is
 * withdrawn because of a fork. If a block fails step 2, its number is not marked as delivered,
 * because another copy may be valid. The {@link BlockFetcher} requests missing blocks. The steps
 * work without the {@link BlockExtension}.
 *
 * <p>Not every block is delivered. Blocks that no peer has anymore are skipped, as are the lowest
 * missing blocks if there are more gaps than {@link BlockSettings#rememberedNumbers}. Both cases
 * are reported to the listener and as {@link GossipEvent.BlocksSkipped}. A channel that {@linkplain
 * #require requires} those blocks waits instead. After {@link #fetchSkipped}, blocks that no peer
 * had are delivered late if a peer supplies them.
 *
 * <p>Owned by the node loop. Block numbers and heights are unsigned.
 */
public final class ChannelBlocks {

  /** The components of a channel that its {@link BlockExtension} may use. */
  public record Host(BlockContext context, BlockFetcher fetcher, Entrance entrance) {}

  /** The only way for an extension to add a block. The block then takes all five steps. */
  @FunctionalInterface
  public interface Entrance {
    /**
     * Starts verifying a block that has been assembled from pushed parts, if the gate admits it.
     *
     * @return the reason if the block is rejected, which the caller must report
     */
    Optional<Rejection> admit(SignedMessage block, PkiId source, Now now);
  }

  private final ChannelId channel;
  private final Duration sweepInterval;
  private final Messenger messenger;
  private final MessageCodec codec;
  private final Scheduler<BlockTimer> timers;
  private final BlockVerificationQueue verifications;
  private final BiConsumer<BlockEvent, Now> listener;
  private final BlockReports reports;
  private final BlockMemory memory;
  private final DeliveredBlocks delivered;
  private final PendingBlocks pending;
  private final BlockStore store;
  private final BlockGate gate;
  private final AcceptedBlocks accepted;
  private final BlockServer server;
  private final DigestRequests digests;
  private final BlockFetcher fetcher;
  private final BlockExtension extension;
  private final DuplicatePushDetector duplicatePushes = new DuplicatePushDetector();
  private boolean stopped;
  private long pushedBlocks;
  private long deliveredBlocks;

  /** The number after the highest block that was delivered or published. */
  private long seenHeight;

  /**
   * Creates an instance with no known blocks.
   *
   * @param peers the peers from which blocks may be fetched
   * @param responder the responder that serves range requests
   * @param memory the memory shared by all of the node's channels
   * @param extensions creates the channel's extension
   * @param listener the listener for block events, which may be called from within any method of
   *     this class
   */
  public ChannelBlocks(
      ChannelId channel,
      BlockSettings settings,
      NodeServices<BlockTimer> services,
      BlockPeers peers,
      BlockVerificationQueue verifications,
      StateTransferResponder responder,
      BlockMemory memory,
      Function<Host, BlockExtension> extensions,
      BiConsumer<BlockEvent, Now> listener) {
    this.channel = channel;
    this.messenger = services.messenger();
    this.codec = services.codec();
    this.timers = services.timers();
    this.verifications = verifications;
    this.listener = listener;
    this.reports = new BlockReports(channel, services);
    this.memory = memory;
    memory.channelJoined();
    this.delivered = new DeliveredBlocks(settings.rememberedNumbers());
    DeliveredBlocks received = new DeliveredBlocks(settings.rememberedNumbers());
    this.pending = new PendingBlocks(settings.checks());
    this.store = new BlockStore(settings, services.randomness(), memory.stored());
    OversizedBlocks oversized = new OversizedBlocks(channel, settings.checks().maxBlockBytes());
    this.gate = new BlockGate(channel, oversized, delivered, received, pending, store, memory);
    BlockContext context =
        new BlockContext(
            channel, settings, services, peers, delivered, pending, store, gate, this::extension);
    this.sweepInterval = context.sweepInterval();
    this.accepted = new AcceptedBlocks(context, listener);
    this.server = new BlockServer(context, responder);
    this.digests = responder.digests();
    this.fetcher = new BlockFetcher(context, server, new Fetched());
    this.extension = extensions.apply(new Host(context, fetcher, this::admitAssembled));
  }

  private BlockExtension extension() {
    return extension;
  }

  // ---- 1. admit

  /**
   * Handles a pushed block.
   *
   * @param message a data message for this channel. It must have a legal tag and come from a peer
   *     whose organization belongs to the channel
   * @param isFromOwnOrg whether that peer is in the local organization
   */
  public void receivePushed(ReceivedMessage message, boolean isFromOwnOrg, Now now) {
    if (stopped) {
      return;
    }
    SignedMessage block = message.signed();
    long number = dataOf(block).payload().number();
    PkiId from = message.from().peer().pkiId();
    if (isFromOwnOrg) {
      fetcher.onPushFrom(from);
    }
    extension.pushArrived(number, from, now);
    admit(block, from, BlockRoute.PUSHED, /* isAssembled= */ false, now)
        .ifPresent(reason -> rejectPush(block, number, reason, from, now));
  }

  private void rejectPush(SignedMessage block, long number, Rejection reason, PkiId from, Now now) {
    reports.rejected(reason, from, gate.notAdmitted(reason, from, number));
    // The rejected copy has not been verified, so it must be identical to the stored block.
    if (extension.pushRejected(block, number)
        && store.get(number).filter(block.envelope()::equals).isPresent()) {
      forward(block, number, from, now);
    }
    if (reason == Rejection.KNOWN_BLOCK) {
      duplicatePushes.add();
      fetcher.pushedWhole(number, Math.min(store.sizeOf(number), block.weight()), from, now);
    }
  }

  private Optional<Rejection> admitAssembled(SignedMessage block, PkiId source, Now now) {
    return admit(block, source, BlockRoute.PUSHED, /* isAssembled= */ true, now);
  }

  /**
   * Starts verifying a block from a peer, if the gate admits it.
   *
   * @param isAssembled see {@link Copy}
   * @return the reason if the block is rejected, which the caller must report
   */
  private Optional<Rejection> admit(
      SignedMessage block, PkiId from, BlockRoute route, boolean isAssembled, Now now) {
    Copy copy = Copy.of(block, extension.acceptedEncoding(), from, route, isAssembled);
    Optional<Rejection> rejection = gate.admit(copy, now);
    if (rejection.isEmpty()) {
      verify(block, copy, now);
    }
    return rejection;
  }

  // ---- 2. verify

  private void verify(SignedMessage block, Copy copy, Now now) {
    BlockEncoding encoding = extension.acceptedEncoding();
    BlockCheck check =
        new BlockCheck(channel, block, dataOf(block), copy.route(), delivered.floor(), encoding);
    verifications.verify(check, copy.from(), now, (result, later) -> verified(copy, result, later));
  }

  private void verified(Copy copy, VerificationResult<VerifiedBlock> result, Now now) {
    Duration sinceArrival = pending.complete(copy, now);
    if (stopped) {
      String detail = named(copy.number(), "the node left the channel during verification");
      reports.rejected(Rejection.CHANNEL_LEFT, copy.from(), detail);
      return;
    }
    extension.verified(copy, result, now);
    switch (result) {
      case VerificationResult.Passed(VerifiedBlock block) -> passed(block, copy, sinceArrival, now);
      case VerificationResult.Failed(Rejection reason, String detail) ->
          failed(copy, reason, detail, now);
    }
  }

  private void failed(Copy copy, Rejection reason, String detail, Now now) {
    String effect =
        reason == Rejection.CRYPTO_ADAPTER_FAILED && !delivered.isPast(copy.number())
            ? "channel " + channel + " waits for this block; "
            : "";
    reports.rejected(reason, copy.from(), named(copy.number(), effect + detail));
    fetcher.rejected(copy, reason, now);
  }

  /** Another copy may have passed first, and valid signatures do not rule out a fork. */
  private void passed(VerifiedBlock block, Copy copy, Duration sinceArrival, Now now) {
    long number = block.number();
    gate.unverified().remove(copy.from());
    if (gate.isSettled(number)) {
      reports.rejected(gate.rejectionOfKnown(number), copy.from(), number);
      fetcher.duplicateVerified(number, now);
      return;
    }
    Optional<String> problem = accepted.problemWith(number, block.link());
    if (problem.isPresent()) {
      failed(copy, Rejection.WRONG_PREVIOUS_HASH, problem.get(), now);
      return;
    }
    delivered.namesConfiguration(number, codec.lastConfigurationOf(block.block()));
    store(number, block.message().envelope(), block.link(), now);
    if (!copy.isPushed()) {
      fetcher.source().fetchedFrom(copy.from());
    }
    deliver(block, copy, sinceArrival, now);
    if (copy.isPushed()) {
      forward(block.message(), number, copy.from(), now);
    }
    extension.finished(number, now);
  }

  // ---- 3. store

  private void store(long number, Envelope envelope, BlockLink link, Now now) {
    deliveredBlocks++;
    duplicatePushes.nextBlock();
    accepted.add(number, envelope, link, now);
    fetcher.stored(number, envelope.weight(), now);
  }

  // ---- 4. deliver

  /**
   * Notifies the subscribers before the extension, so that the gate reflects their backlog when the
   * extension requests more blocks.
   */
  private void deliver(VerifiedBlock block, Copy copy, Duration sinceArrival, Now now) {
    long number = block.number();
    seenHeight = BlockNumbers.higher(seenHeight, number + 1);
    pushedBlocks += copy.isPushed() ? 1 : 0;
    reports.delivered(number, block.block(), copy.route(), copy.from(), sinceArrival);
    listener.accept(new BlockEvent.Delivered(block, isBelow(number, delivered.height())), now);
    extension
        .delivered(number, copy.route(), now)
        .ifPresent(pusher -> forward(block.message(), number, pusher, now));
    if (copy.isPushed() && !copy.isAssembled()) {
      fetcher.pushedWhole(number, copy.envelope().weight(), copy.from(), now);
    }
  }

  // ---- 5. forward

  /** Pushes a verified block to the peers that the dissemination strategy selects. */
  private void forward(SignedMessage block, long number, PkiId from, Now now) {
    extension.forwarding(block, number, from, now);
    messenger.gossip(block, from, now);
    if (digests.isAwaited(new BlockId(number, channel))) {
      messenger.pushQueuedBlocks(now);
    }
  }

  // ---- calls from the application

  /**
   * Stores a block published by the application, which the caller then pushes. The block is trusted
   * and is marked as delivered, but is not passed to subscribers. A block that was already
   * delivered or is in the ledger is offered to other peers again.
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
    Optional<String> problem = accepted.problemWith(number, link);
    if (problem.isPresent()) {
      reports.forked("the local publisher", named(number, problem.get()));
      return problem;
    }
    delivered.namesConfiguration(number, codec.lastConfigurationOf(payload.block()));
    accepted.published(number);
    suppliedLocally(now);
    extension.forwarding(message, number, PkiId.NONE, now);
    // A leader's ledger may have a block before the leader publishes it.
    boolean isNew = !delivered.isPast(number) || !isBelow(number, seenHeight);
    if (delivered.isPast(number)) {
      accepted.offer(number, message.envelope(), link, now);
    } else {
      store(number, message.envelope(), link, now);
    }
    if (isNew) {
      seenHeight = BlockNumbers.higher(seenHeight, number + 1);
      reports.delivered(number, payload.block(), BlockRoute.PUBLISHED, PkiId.NONE, Duration.ZERO);
      var _ = extension.delivered(number, BlockRoute.PUBLISHED, now);
      extension.finished(number, now);
    }
    return problem;
  }

  /**
   * Sets the height of the application's ledger. All blocks below it are treated as delivered.
   *
   * @param lastHash the hash of the ledger's last block, which the next block must contain, or
   *     empty if it is unknown
   */
  public void ledgerHeight(long height, Bytes lastHash, Now now) {
    if (isBelow(delivered.proven(), height)) {
      fetcher.source().ledgerOvertook();
    }
    accepted.ledgerHeight(height, lastHash, now);
    digests.answerBelow(channel, height, now);
  }

  /** Forgets a block that the ledger has discarded, and the blocks that extend it. */
  public void withdraw(long number, Now now) {
    if (delivered.isPast(number) && !delivered.isOld(number)) {
      accepted.withdrawFrom(number, "are not valid at their place in the ledger", now);
      fetcher.resume(now);
    }
  }

  /** Sets which missing blocks the channel waits for indefinitely, instead of skipping them. */
  public void require(RequiredBlocks required, Now now) {
    delivered.require(required);
    // The application allows one gap at a time, and each would otherwise wait for a sweep.
    if (isBelow(delivered.height(), required.unwantedBelow())) {
      fetcher.skipLostBlocks(now);
    }
  }

  /** Keeps fetching the blocks that were or will be skipped, until the ledger has them. */
  public void fetchSkipped() {
    gate.acceptSkipped();
  }

  /** Sets which blocks are accepted, depending on how fast subscribers read. */
  public void setAdmission(BlockAdmission allowed, Now now) {
    if (gate.setAdmission(allowed) && !stopped) {
      fetcher.source().heldUp(now);
      fetcher.resume(now);
    }
  }

  /** See {@link DeliveredBlocks#shareBelow}. */
  public void shareBelow(long number) {
    delivered.shareBelow(number);
  }

  /** See {@link DeliveredBlocks#awaitJudgedUpdates}. */
  public void awaitJudgedUpdates() {
    delivered.awaitJudgedUpdates();
  }

  /** See {@link DeliveredBlocks#isShared}. */
  public boolean isShared(long number) {
    return delivered.isShared(number);
  }

  /** See {@link DeliveredBlocks#firstAfterUpdate}. */
  public long firstAfterUpdate() {
    return delivered.firstAfterUpdate();
  }

  // ---- missing blocks

  /** Records that this node has published a block, or has received one from an orderer. */
  public void suppliedLocally(Now now) {
    fetcher.source().suppliedLocally(now);
  }

  /** See {@link BlockFetcher#heightClaimed}. */
  public void heightClaimed(long height) {
    fetcher.heightClaimed(height);
  }

  /** See {@link BlockFetcher#heightClaimedByOtherOrg}. */
  public void heightClaimedByOtherOrg(long height, Now now) {
    fetcher.heightClaimedByOtherOrg(height, now);
  }

  /** Handles a pull message that has a legal tag and comes from a local peer that may pull. */
  public void receivePull(ReceivedMessage message, Now now) {
    if (!stopped && !extension.receive(message, now)) {
      fetcher.receivePull(message, now);
    }
  }

  /** Handles a range request or response from a peer whose organization belongs to the channel. */
  public void receiveStateTransfer(ReceivedMessage message, boolean isFromOwnOrg, Now now) {
    if (stopped) {
      return;
    }
    long nonce = message.signed().message().nonce();
    switch (message.content()) {
      case Content.RemoteStateRequest range when BlockDigests.isMarkedBy(nonce) ->
          receiveDigestRequest(message.from(), nonce, range.first(), now);
      case Content.RemoteStateRequest range ->
          server.answerRange(message.from(), isFromOwnOrg, nonce, range, now);
      case Content.RemoteStateResponse response ->
          fetcher.receiveRange(nonce, response.payloads(), message.from().peer().pkiId(), now);
      default -> throw new IllegalArgumentException("no state transfer: " + message);
    }
  }

  /** A writer is waiting for copies of the block, so no peer's copy should wait for a batch. */
  private void receiveDigestRequest(ConnectionInfo from, long nonce, long number, Now now) {
    messenger.pushQueuedBlocks(now);
    digests.hold(from, nonce, new BlockId(number, channel));
    if (delivered.isInLedger(number)) {
      digests.answerBelow(channel, number + 1, now);
    }
  }

  /** See {@link BlockFetcher#sentOversized}. */
  public void sentOversized(PkiId peer) {
    fetcher.sentOversized(peer);
  }

  /** Stops waiting for a peer whose link has closed or could not be opened. */
  public void disconnected(PkiId peer, Now now) {
    if (!stopped) {
      fetcher.disconnected(peer, now);
      extension.carrier().disconnected(peer, now);
    }
  }

  /** Receives fetched blocks, and skips the blocks that the fetcher considers lost. */
  private final class Fetched implements BlockFetcher.Receiver {

    @Override
    public Optional<Rejection> admit(SignedMessage block, PkiId from, Now now) {
      return ChannelBlocks.this.admit(
          block, from, BlockRoute.PULLED, /* isAssembled= */ false, now);
    }

    @Override
    public void skipBelow(long bound, Now now) {
      accepted.skipBelow(bound, now);
    }
  }

  // ---- lifecycle

  /** Starts pulling. Requests from other peers are answered even before this method is called. */
  public void start(Now now) {
    fetcher.start();
    timers.schedule(sweepInterval, new BlockTimer.Sweep());
  }

  /** Handles a timer. */
  public void timer(BlockTimer timer, Now now) {
    if (stopped) {
      return;
    }
    switch (timer) {
      case BlockTimer.OfExtension due -> extension.timer(due, now);
      case BlockTimer.Sweep _ -> {
        accepted.expire(now);
        fetcher.timer(timer, now);
        timers.schedule(sweepInterval, timer);
      }
      default -> fetcher.timer(timer, now);
    }
  }

  /** Stops pulling and discards the stored blocks. All later input is ignored. */
  public void stop() {
    if (stopped) {
      return;
    }
    stopped = true;
    fetcher.stop();
    extension.carrier().stop();
    memory.channelLeft();
    store.remove(new BlockRange(0, BlockNumbers.HIGHEST));
  }

  // ---- queries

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

  /**
   * Returns the ranges of blocks that were delivered, are in the ledger, or were skipped, in
   * ascending order.
   */
  public List<BlockRange> past() {
    return delivered.ranges();
  }

  /** See {@link BlockGate#awaitedBlock}. */
  public OptionalLong awaitedBlock() {
    return gate.awaitedBlock();
  }

  /** See {@link BlockFetcher#arrivalOf}. */
  public Arrival arrivalOf(long number, boolean expectsPush, Now now) {
    return fetcher.arrivalOf(number, expectsPush, now);
  }

  /** See {@link BlockGate#latestRejectionOf}. */
  public Optional<Rejection> latestRejectionOf(long number) {
    return gate.latestRejectionOf(number);
  }

  /** See {@link BlockFetcher#isDenied}. */
  public boolean isDenied(long number, Now now) {
    return fetcher.isDenied(number, now);
  }

  /** Returns the peers that need no push of a block, because the extension sends it to them. */
  public Set<PkiId> exemptFromPush(long number) {
    return extension.carrier().recipientsOf(number);
  }

  /** Returns whether the extension has blocks that have yet to reach their recipients. */
  public boolean isSending() {
    return extension.carrier().isSending();
  }

  /** See {@link BlockCarrier#backlogBytes}. */
  public long backlogBytes() {
    return extension.carrier().backlogBytes();
  }

  /** Returns the resource usage of the block store and the extension. */
  public List<ResourceUsage> usages(Now now) {
    return Stream.concat(store.usages(now).stream(), extension.carrier().usages().stream())
        .toList();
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
}
