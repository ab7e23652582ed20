// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block;

import dev.hearsay.domain.block.PendingBlocks.Copy;
import dev.hearsay.domain.connection.NodeServices;
import dev.hearsay.domain.event.GossipEvent.BlockRoute;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.ReceivedMessage;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.pull.PullEngine;
import dev.hearsay.domain.pull.PullTopic;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Fetches the blocks that a channel lacks, and chooses the way: {@link LazyPush}, the pull, or
 * {@link StateTransfer}, which {@link dev.hearsay.domain.block} compares.
 *
 * <ul>
 *   <li>The lazy push asks first. The pull begins when {@link MissingBlocks} finds a block overdue.
 *   <li>If the node is far behind, or a gap does not move, ranges are requested. While they arrive,
 *       the pull asks for nothing.
 *   <li>Nothing is requested that the {@link BlockGate} would reject.
 *   <li>Nothing is requested that is {@link InTransit}.
 *   <li>What {@link LostBlockDetector} finds that nobody has is given up.
 * </ul>
 *
 * <p>{@link ChannelBlocks} owns it, and tells it what happens to blocks, what peers claim, and
 * which timers are due. It only reads what the channel has; changes go through the {@link
 * Receiver}. The pull and the lazy push also answer their messages from other peers, out of the
 * store.
 */
final class BlockFetcher {

  /** The pull waits this many times as long as the lazy push, which can ask a peer or two. */
  private static final int PUSH_TIMEOUTS_BEFORE_PULL = 4;

  /** Takes the results. */
  interface Receiver {

    /**
     * Has a requested block verified.
     *
     * @return why it is rejected without a verification; empty if it is being verified
     */
    Optional<Rejection> admit(SignedMessage block, PkiId from, Now now);

    /** Whether a block is on its way from this node to a peer. */
    boolean isSending(PkiId peer, long number);

    /** Whether a block is arriving in parts. */
    boolean comesInParts(long number);

    /** The missing blocks below this number will not come. */
    void giveUpBelow(long bound, Now now);
  }

  /** The missing blocks that are probably on their way, so that a request would be wasted. */
  interface InTransit {
    boolean contains(long number, Now now);
  }

  private final BlockSettings settings;
  private final BlockPeers peers;
  private final BlockReports reports;
  private final DeliveredBlocks delivered;
  private final PendingBlocks pending;
  private final BlockGate gate;
  private final Receiver receiver;
  private final MissingBlocks missing;
  private final LostBlockDetector lost;
  private final LargePushDetector largePushes;
  private final BlockRequests requests;
  private final StateTransfer stateTransfer;
  private final BlockPull blocks;
  private final PullEngine pull;
  private final LazyPush lazyPush;

  BlockFetcher(
      ChannelId channel,
      BlockSettings settings,
      NodeServices<BlockTimer> services,
      BlockPeers peers,
      DeliveredBlocks delivered,
      PendingBlocks pending,
      BlockStore store,
      BlockGate gate,
      Receiver receiver) {
    this.settings = settings;
    this.peers = peers;
    this.reports = new BlockReports(channel, services);
    this.delivered = delivered;
    this.pending = pending;
    this.gate = gate;
    this.receiver = receiver;
    this.missing =
        new MissingBlocks(
            delivered, pending, receiver::comesInParts, this::gapTimeout, services.timers());
    TransferPeers ranges = new TransferPeers(peers, services.randomness());
    this.lost = new LostBlockDetector(delivered, peers, ranges, settings);
    this.largePushes = new LargePushDetector(delivered);
    this.requests = new BlockRequests(gate.lookAhead());
    this.stateTransfer =
        new StateTransfer(
            channel,
            services,
            ranges,
            delivered,
            missing,
            gate,
            requests,
            this::isInTransit,
            receiver);
    PullTopic topic = PullTopic.blocksOf(channel);
    this.blocks =
        new BlockPull(
            channel,
            settings,
            services,
            peers,
            store,
            requests,
            gate.lookAhead(),
            new PulledBlocks());
    this.pull =
        new PullEngine(topic, settings.pull(), blocks, services.withTimers(BlockTimer.Pull::new));
    this.lazyPush =
        new LazyPush(
            topic,
            services,
            peers,
            store,
            delivered,
            pending,
            gate,
            blocks,
            pull,
            this::isInTransit);
  }

  private boolean isInTransit(long number, Now now) {
    return receiver.comesInParts(number)
        || requests.timeLeft(number, now).isPositive()
        || (largePushes.await(number, now) && !missing.isLowestGapLong());
  }

  private Duration gapTimeout() {
    Duration lazy = lazyPush.pushTimeout().multipliedBy(PUSH_TIMEOUTS_BEFORE_PULL);
    boolean isUsed = !peers.inTree().isEmpty();
    return isUsed && lazy.compareTo(settings.gapPatience()) > 0 ? lazy : settings.gapPatience();
  }

  void start(Now now) {
    pull.start(now);
  }

  void stop() {
    pull.stop();
  }

  // ---- what happens to a block, in this order

  /** A peer pushes a copy, which is not verified yet. */
  void pushed(long number, PkiId from, Now now) {
    lazyPush.pushed(number, from, now);
  }

  /**
   * A new block is stored, and counts as delivered. Its place in the round is free for the next
   * request, and it may have opened a gap or moved the lowest one.
   */
  void stored(long number, int bytes, Now now) {
    lost.stored(number);
    largePushes.delivered();
    pull.accepted(BlockName.of(number), now);
    missing.check();
    gate.lookAhead().delivered(bytes);
    stateTransfer.delivered(now);
  }

  /**
   * Subscribers have got the block, so the gate knows whether they can take more: the lazy push
   * asks for the blocks below it.
   *
   * @return the peer that pushed the block while it was requested from another
   */
  Optional<PkiId> delivered(long number, BlockRoute route, Now now) {
    return lazyPush.held(number, route, now);
  }

  /**
   * The block is pushed on, if it is to be. Only now is it named to others, who might ask for it.
   */
  void announce(Now now) {
    lazyPush.tell(now);
  }

  /** A peer has pushed a whole block that is valid, whether or not it was the first copy. */
  void pushedWhole(long number, int bytes, Now now) {
    largePushes.pushed(number, bytes, now);
  }

  // ---- what happens to other copies

  /** A copy has passed its verification after another one. */
  void superfluous(long number, Now now) {
    pull.dropped(BlockName.of(number), now);
  }

  /**
   * A copy has failed. If that is the fault of the copy, another peer is asked at once; if it came
   * too early or found no room, the block is missing as before.
   */
  void rejected(Copy copy, Rejection reason, Now now) {
    if (reason == Rejection.OVERLOADED || reason == Rejection.EARLY_BLOCK) {
      pull.dropped(BlockName.of(copy.number()), now);
    } else {
      pull.rejected(BlockName.of(copy.number()), now);
      lazyPush.rejected(copy.number(), copy.from(), now);
    }
    missing.check();
    if (copy.route() == BlockRoute.PULLED) {
      stateTransfer.rejected(copy.from(), now);
    }
  }

  /** Whether a block was fetched in the prefix tree, and has not been pushed on since. */
  boolean hasOnlyPulled(long number) {
    return lazyPush.hasOnlyPulled(number);
  }

  /** The push of a fetched block has come after all, and is passed on. */
  void pushedLate(long number) {
    lazyPush.pushedLate(number);
  }

  // ---- what peers and subscribers tell

  void heightClaimed(long height) {
    missing.heightClaimed(height);
  }

  void heightClaimedByOtherOrg(long height) {
    missing.heightClaimedByOtherOrg(height);
  }

  /** A peer of the own organization has pushed any block, so it may have older ones. */
  void onPushFrom(PkiId peer) {
    lost.onPushFrom(peer);
  }

  /**
   * The gate accepts more than before, or a block will not arrive in parts: fetches what is
   * missing.
   */
  void resume(Now now) {
    if (gate.mayPull()) {
      pull.startRoundUrgently(now);
      missing.check();
      stateTransfer.request(now);
    }
  }

  // ---- messages

  void receivePull(ReceivedMessage message, Now now) {
    if (message.content() instanceof Content.DataUpdate update) {
      blocks.onUpdate(update.data(), message.from().peer().pkiId(), now);
    }
    boolean isLazy =
        message.content() instanceof Content.Pull content
            && lazyPush.receive(content, message.from(), now);
    if (!isLazy) {
      pull.receive(message, now);
    }
  }

  void receiveRange(long nonce, List<Content.Payload> range, PkiId from, Now now) {
    stateTransfer.receive(nonce, range, from, now);
  }

  // ---- timers

  void timer(BlockTimer timer, Now now) {
    switch (timer) {
      case BlockTimer.Pull(var pullTimer) -> pull.timer(pullTimer, now);
      case BlockTimer.Parts parts -> throw new IllegalArgumentException("not a timer of fetching");
      case BlockTimer.GapDue over -> fetchWhatIsOverdue(now);
      case BlockTimer.DigestDue over -> lazyPush.digestDue(now);
      case BlockTimer.QuestionDue over -> lazyPush.questionDue(now);
      case BlockTimer.StateResponseOverdue(long nonce) -> stateTransfer.responseOverdue(nonce, now);
      case BlockTimer.TransferPauseOver over -> stateTransfer.pauseOver(now);
      case BlockTimer.Sweep sweep -> {
        stateTransfer.checkGap(now);
        giveUpWhatIsLost(now);
      }
    }
  }

  private void fetchWhatIsOverdue(Now now) {
    MissingBlocks.Due due = missing.gapDue();
    boolean comesByRange =
        due.isFarBehind() ? stateTransfer.farBehind(now) : stateTransfer.isBringing();
    if (gate.mayPull() && !comesByRange) {
      switch (due.need()) {
        case NONE -> {}
        case SOON -> pull.startRoundSoon(now);
        case URGENT -> pull.startRoundUrgently(now);
      }
    }
  }

  private void giveUpWhatIsLost(Now now) {
    long bound = lost.lostBelow(now);
    if (bound != delivered.height()) {
      receiver.giveUpBelow(bound, now);
      missing.check();
      stateTransfer.request(now);
    }
  }

  /** Tells the pull what is wanted, and takes what it brings. */
  private final class PulledBlocks implements BlockPull.Receiver {

    @Override
    public boolean wants(long number, Now now) {
      return gate.wants(number) && !stateTransfer.isBringing() && !isInTransit(number, now);
    }

    @Override
    public boolean isSending(PkiId peer, long number) {
      return receiver.isSending(peer, number);
    }

    @Override
    public boolean isBeingVerified(long number) {
      return pending.contains(number);
    }

    @Override
    public boolean isPast(long number) {
      return delivered.isPast(number);
    }

    @Override
    public boolean isBehind() {
      return gate.mayPull() && missing.isOverdue() && !stateTransfer.isBringing();
    }

    @Override
    public long deliveredHeight() {
      return delivered.height();
    }

    @Override
    public void listed(PkiId peer, long lowest, Now now) {
      lost.onListing(peer, lowest, now);
      giveUpWhatIsLost(now);
    }

    @Override
    public void pulled(long number, SignedMessage block, PkiId from, Now now) {
      receiver.admit(block, from, now).ifPresent(reason -> notAdmitted(number, reason, from, now));
    }

    /** If the same bytes are in verification already, its result decides. */
    private void notAdmitted(long number, Rejection reason, PkiId from, Now now) {
      reports.rejected(reason, from, number);
      if (reason != Rejection.KNOWN_BLOCK || delivered.isPast(number)) {
        pull.dropped(BlockName.of(number), now);
      }
    }
  }
}
