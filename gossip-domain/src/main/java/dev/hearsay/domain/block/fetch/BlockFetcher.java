// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block.fetch;

import dev.hearsay.domain.block.BlockName;
import dev.hearsay.domain.block.BlockPeers;
import dev.hearsay.domain.block.BlockReports;
import dev.hearsay.domain.block.BlockSettings;
import dev.hearsay.domain.block.BlockTimer;
import dev.hearsay.domain.block.missing.Arrival;
import dev.hearsay.domain.block.missing.BlockRequests;
import dev.hearsay.domain.block.missing.LargePushDetector;
import dev.hearsay.domain.block.missing.LocalSource;
import dev.hearsay.domain.block.missing.MissingBlocks;
import dev.hearsay.domain.block.serve.BlockServer;
import dev.hearsay.domain.block.state.BlockContext;
import dev.hearsay.domain.block.state.BlockExtension;
import dev.hearsay.domain.block.state.BlockGate;
import dev.hearsay.domain.block.state.DeliveredBlocks;
import dev.hearsay.domain.block.state.PendingBlocks;
import dev.hearsay.domain.block.state.PendingBlocks.Copy;
import dev.hearsay.domain.block.state.UnverifiedSenders;
import dev.hearsay.domain.block.transfer.StateTransfer;
import dev.hearsay.domain.block.transfer.TransferPeers;
import dev.hearsay.domain.connection.NodeServices;
import dev.hearsay.domain.event.GossipEvent.BlockRoute;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.ConnectionInfo;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.ReceivedMessage;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.port.BlockMessages;
import dev.hearsay.domain.pull.PullEngine;
import dev.hearsay.domain.pull.PullTopic;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Fetches a channel's missing blocks by pull or {@link StateTransfer}. The package documentation
 * compares the two mechanisms.
 *
 * <ul>
 *   <li>Pull starts when {@link MissingBlocks} finds that a block is overdue.
 *   <li>If the node is far behind, or a gap persists, state transfer requests ranges of blocks.
 *       Pull requests nothing while these ranges are arriving.
 *   <li>{@link LocalSource} decides which node requests blocks from other organizations.
 *   <li>Blocks that the {@link BlockGate} would reject are not requested.
 *   <li>Blocks that are already {@linkplain MissingBlocks#isInTransit in transit} are not
 *       requested.
 *   <li>If the crypto adapter has failed on a peer's block, {@link UnverifiedSenders} limits the
 *       requests to that peer.
 *   <li>Blocks are skipped once {@link LostBlockDetector} concludes that no peer has them, unless
 *       the lowest of them is arriving.
 *   <li>If the gate still accepts skipped blocks, a second state transfer requests them in the
 *       background. It has its own record of the peers, so it never holds up later blocks.
 * </ul>
 *
 * <p>{@code ChannelBlocks} owns the fetcher, and passes it block events, timers, pull messages and
 * the heights that peers claim. The fetcher only reads the channel's state and makes all changes
 * through the {@link Receiver}. Pull also serves requests from other peers, using the block store.
 *
 * <p>With the default settings, pull starts after at least 100 ms. State transfer starts if the
 * node is more than 100 blocks behind, or if the lowest gap has not moved for 4 to 8 s.
 */
public final class BlockFetcher {

  /** Receives the results of fetching. */
  public interface Receiver extends StateTransfer.Receiver {

    /** Skips all missing blocks below the given number, because they will never arrive. */
    void skipBelow(long bound, Now now);
  }

  private final BlockSettings settings;
  private final BlockPeers peers;
  private final BlockReports reports;
  private final DeliveredBlocks delivered;
  private final PendingBlocks pending;
  private final BlockGate gate;
  private final Receiver receiver;
  private final MissingBlocks missing;
  private final TransferPeers ranges;
  private final LostBlockDetector lost;
  private final LargePushDetector largePushes;
  private final BlockRequests requests;
  private final StateTransfer stateTransfer;
  private final MissingBlocks skipped;
  private final StateTransfer background;
  private final BlockPull blocks;
  private final PullEngine pull;
  private final Supplier<BlockExtension> extension;
  private final LocalSource source;
  private boolean stopped;

  public BlockFetcher(BlockContext context, BlockServer server, Receiver receiver) {
    NodeServices<BlockTimer> services = context.services();
    this.settings = context.settings();
    this.peers = context.peers();
    this.reports = context.reports();
    this.delivered = context.delivered();
    this.pending = context.pending();
    this.gate = context.gate();
    this.receiver = receiver;
    this.source = new LocalSource(context);
    this.requests = new BlockRequests(gate.lookAhead(), services.messenger());
    this.largePushes = new LargePushDetector(context, requests);
    this.missing = new MissingBlocks(context, requests, largePushes, this::gapTimeout);
    this.ranges = new TransferPeers(peers, gate, source, services.randomness());
    this.lost = new LostBlockDetector(context, ranges);
    this.stateTransfer = new StateTransfer(context, ranges, missing, requests, source, this::admit);
    BlockContext withoutSkips = context.withoutSkips();
    TransferPeers holders = new TransferPeers(peers, gate, source, services.randomness());
    this.skipped = new MissingBlocks(withoutSkips, requests, largePushes, this::gapTimeout);
    this.background =
        new StateTransfer(withoutSkips, holders, skipped, requests, source, this::admit);
    PullTopic topic = PullTopic.blocksOf(context.channel());
    this.blocks = new BlockPull(context, missing, requests, server, new PulledBlocks());
    this.pull =
        new PullEngine(topic, settings.pull(), blocks, services.withTimers(BlockTimer.Pull::new));
    this.extension = context::extension;
  }

  private Duration gapTimeout() {
    Duration delay = extension.get().pullDelay();
    return delay.compareTo(settings.gapTimeout()) > 0 ? delay : settings.gapTimeout();
  }

  public void start() {
    pull.start();
  }

  public void stop() {
    stopped = true;
    pull.stop();
  }

  // ---- block lifecycle, in order

  /** Submits a requested block for verification, or returns why it is rejected. */
  private Optional<Rejection> admit(SignedMessage block, PkiId from, Now now) {
    Optional<Rejection> rejection = receiver.admit(block, from, now);
    rejection.ifPresent(
        reason -> lost.onRejected(BlockMessages.payloadOf(block).number(), reason, now));
    return rejection;
  }

  /**
   * Called when a new block is stored and marked as delivered. The block no longer counts toward
   * the pull round's limit on outstanding requests. Storing the block may also have opened a gap or
   * changed which gap is the lowest.
   */
  public void stored(long number, int bytes, Now now) {
    lost.stored(number);
    largePushes.delivered();
    pull.accepted(BlockName.of(number), now);
    missing.check();
    gate.lookAhead().delivered(bytes);
    transferOf(number).request(now);
  }

  private StateTransfer transferOf(long number) {
    return delivered.isOld(number) ? background : stateTransfer;
  }

  /**
   * Called when a peer has pushed a valid block in one piece, even if it was not the first copy.
   */
  public void pushedWhole(long number, int bytes, PkiId from, Now now) {
    largePushes.pushed(number, bytes, from, now);
  }

  // ---- duplicate and rejected copies

  /** Called when a copy of a block passes verification, but another copy has already passed. */
  public void duplicateVerified(long number, Now now) {
    pull.dropped(BlockName.of(number), now);
  }

  /**
   * Called when a copy of a block is rejected. If the copy was invalid, the block is immediately
   * requested from another peer. If the copy was rejected only because it arrived too early, the
   * node was overloaded or the crypto adapter failed, the block simply remains missing.
   */
  public void rejected(Copy copy, Rejection reason, Now now) {
    gate.rejected(reason, copy.from(), copy.number());
    if (reason == Rejection.CRYPTO_ADAPTER_FAILED) {
      gate.unverified().add(copy.from(), now);
    } else if (reason != Rejection.OVERLOADED) {
      gate.unverified().remove(copy.from());
    }
    if (BlockGate.leavesUnverified(reason) || reason == Rejection.EARLY_BLOCK) {
      pull.dropped(BlockName.of(copy.number()), now);
    } else {
      pull.rejected(BlockName.of(copy.number()), now);
      extension.get().copyInvalid(copy.number(), copy.from(), now);
    }
    missing.check();
    if (copy.route() == BlockRoute.PULLED) {
      lost.onRejected(copy.number(), reason, now);
      transferOf(copy.number()).rejected(copy.number(), reason, copy.from(), now);
    }
  }

  // ---- notifications from peers and subscribers

  /**
   * Records a ledger height published by a peer in the local organization. Missing blocks below
   * this height will be pulled soon.
   */
  public void heightClaimed(long height) {
    if (!stopped) {
      missing.heightClaimed(height);
    }
  }

  /**
   * Records a ledger height published by a peer in another organization. Missing blocks below this
   * height are requested by state transfer unless they arrive some other way.
   */
  public void heightClaimedByOtherOrg(long height, Now now) {
    if (!stopped) {
      missing.heightClaimedByOtherOrg(height);
      if (source.checkMissing()) {
        stateTransfer.start(now);
      }
    }
  }

  /** Returns the record of where the local organization gets its blocks. */
  public LocalSource source() {
    return source;
  }

  /**
   * Records that a peer in the local organization is pushing blocks. Such a peer may have older
   * blocks, even if its StateInfo is not known yet.
   */
  public void onPushFrom(PkiId peer) {
    lost.onPushFrom(peer);
    source.suppliedBy(peer);
  }

  /**
   * Resumes fetching missing blocks. Called when the gate starts to accept more blocks, or when a
   * block that was expected from the extension will not arrive.
   */
  public void resume(Now now) {
    if (gate.mayPull()) {
      pull.startRoundUrgently(now);
      missing.check();
      requestRanges(now);
    }
  }

  private void requestRanges(Now now) {
    stateTransfer.request(now);
    background.request(now);
  }

  /**
   * Records that the transport has rejected a peer's message unread. If the peer has yet to answer
   * a request for the lowest missing block, the message counts as its copy of that block.
   */
  public void sentOversized(PkiId peer) {
    if (requests.isUnanswered(peer, delivered.height())) {
      gate.rejected(Rejection.OVERSIZED_MESSAGE, peer, delivered.height());
    }
  }

  /**
   * Asks other peers for the blocks that were expected from a peer that is no longer connected.
   * Otherwise, the node would wait out the timeout for a large response, which can take minutes.
   * See {@code SlowTransfersTest} and {@code RecoveryScenario.OVERSIZED_RESPONSES}.
   */
  public void disconnected(PkiId peer, Now now) {
    gate.unverified().remove(peer);
    boolean wasExpected = requests.disconnected(peer);
    if (wasExpected) {
      gate.lookAhead().interrupted();
    }
    wasExpected |= largePushes.disconnected(peer);
    stateTransfer.disconnected(peer, now);
    background.disconnected(peer, now);
    pull.disconnected(peer, now);
    if (wasExpected) {
      extension.get().responsesLost(peer, now);
      resume(now);
    }
  }

  // ---- messages

  /**
   * Handles a pull message that has a legal tag and comes from an eligible peer in the local
   * organization.
   */
  public void receivePull(ReceivedMessage message, Now now) {
    recordArrival(message, now);
    pull.receive(message, now);
  }

  public void receiveRange(long nonce, List<Content.Payload> range, PkiId from, Now now) {
    transferOfRequest(nonce).receive(nonce, range, from, now);
  }

  private StateTransfer transferOfRequest(long nonce) {
    return background.expects(nonce) ? background : stateTransfer;
  }

  // ---- timers

  public void timer(BlockTimer timer, Now now) {
    switch (timer) {
      case BlockTimer.Pull(var pullTimer) -> pull.timer(pullTimer, now);
      case BlockTimer.OfExtension other -> throw new IllegalArgumentException("not a fetch timer");
      case BlockTimer.GapDue over -> fetchWhatIsOverdue(now);
      case BlockTimer.StateResponseOverdue(long nonce) ->
          transferOfRequest(nonce).responseOverdue(nonce, now);
      case BlockTimer.TransferPauseOver over -> requestRanges(now);
      case BlockTimer.Sweep sweep -> {
        source.sweep();
        stateTransfer.checkGap(now);
        skipLostBlocks(now);
        skipped.markOverdue(delivered.floor());
        background.checkGap(now);
      }
    }
  }

  private void fetchWhatIsOverdue(Now now) {
    MissingBlocks.Due due = missing.gapDue();
    boolean isArrivingByRange =
        due.isFarBehind() ? stateTransfer.start(now) : stateTransfer.isDelivering();
    if (gate.mayPull() && !isArrivingByRange) {
      switch (due.need()) {
        case NONE -> {}
        case SOON -> pull.startRoundSoon(now);
        case URGENT -> pull.startRoundUrgently(now);
      }
    }
  }

  /** Skips the blocks in the lowest gap that are lost, if they may be skipped. */
  public void skipLostBlocks(Now now) {
    lost.observe(now);
    long bound = lost.lostBelow(now);
    if (bound != delivered.height()
        && delivered.maySkipTo(bound)
        && !pending.contains(delivered.height())
        && arrivalOf(delivered.height(), /* expectsPush= */ false, now) == Arrival.MISSING) {
      receiver.skipBelow(bound, now);
      missing.check();
      stateTransfer.request(now);
    }
  }

  /** See {@link MissingBlocks#arrivalOf}. A block that the fetcher waits for is arriving too. */
  public Arrival arrivalOf(long number, boolean expectsPush, Now now) {
    return !delivered.isPast(number) && source.isLeftToFetcher(number, now)
        ? Arrival.ARRIVING
        : missing.arrivalOf(number, expectsPush, now);
  }

  /** See {@link TransferPeers#isDenied}. */
  public boolean isDenied(long number, Now now) {
    return ranges.isDenied(number, now);
  }

  // ---- for an extension that requests or receives blocks itself

  /** See {@link MissingBlocks#isInTransit}. */
  public boolean isInTransit(long number, Now now) {
    return missing.isInTransit(number, now);
  }

  /**
   * Records a request for blocks, so that they are not requested again while they are on their way.
   */
  public void requested(PkiId owner, List<Bytes> names, Now now) {
    blocks.onRequest(owner, names, now);
  }

  /** Records that a pull message has arrived, which may be the response to a request. */
  public void recordArrival(ReceivedMessage message, Now now) {
    if (message.content() instanceof Content.DataUpdate update) {
      blocks.onUpdate(update.data(), message.from().peer().pkiId(), now);
    }
    requests.heardFrom(message.from().peer().pkiId(), now);
  }

  /** Answers a request that belongs to no pull round. */
  public void answer(Content.DataRequest request, ConnectionInfo from, Now now) {
    pull.answer(request, from, now);
  }

  /** Submits the {@linkplain #requested requested} blocks of a response for verification. */
  public void takeRequested(Content.DataUpdate response, ConnectionInfo from, Now now) {
    blocks.takeRequested(response.data(), from, now);
  }

  /**
   * Called when the extension has assembled a block. The source ignored any request for the block
   * while it was sending, so that request must not delay fetching if the block is rejected. See
   * {@code SlowTransfersTest}.
   */
  public void assembled(long number, PkiId source, Now now) {
    requests.answered(source, number, /* bytes= */ 0, now);
    onPushFrom(source);
  }

  /** Tells the pull mechanism which blocks are wanted, and receives the pulled blocks. */
  private final class PulledBlocks implements BlockPull.Receiver {

    @Override
    public boolean wants(long number, Now now) {
      return gate.wants(number)
          && !stateTransfer.isDelivering()
          && !missing.isInTransit(number, now);
    }

    @Override
    public boolean isBehind() {
      return gate.mayPull() && missing.isOverdue() && !stateTransfer.isDelivering();
    }

    /**
     * A peer that is far ahead may serve the next block only in a range, however short the gap is.
     * Without state transfer, the node would keep pulling in vain. See {@code
     * RecoveryScenario.FOLLOWER_FROZEN_DURING_PARTS}. A node that has no room for later blocks
     * needs the peers' answers as urgently.
     */
    @Override
    public void listed(PkiId peer, long lowest, Now now) {
      long next = delivered.height();
      boolean isFar = MissingBlocks.isFarBelow(next, peers.heightClaimedBy(peer));
      if (lowest != next && (isFar || gate.isFullAtGap())) {
        stateTransfer.start(now);
      }
      lost.onListing(peer, lowest, now);
      skipLostBlocks(now);
    }

    @Override
    public void pulled(long number, SignedMessage block, PkiId from, Now now) {
      admit(block, from, now).ifPresent(reason -> notAdmitted(number, reason, from, now));
    }

    /**
     * Handles a block that was not admitted. If an identical copy is already being verified, the
     * request stays open until that verification completes.
     */
    private void notAdmitted(long number, Rejection reason, PkiId from, Now now) {
      reports.rejected(reason, from, gate.notAdmitted(reason, from, number));
      if (reason != Rejection.KNOWN_BLOCK || delivered.isPast(number)) {
        pull.dropped(BlockName.of(number), now);
      }
    }
  }
}
