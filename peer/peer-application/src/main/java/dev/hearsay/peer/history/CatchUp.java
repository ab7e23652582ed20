// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.peer.history;

import static dev.hearsay.domain.id.BlockNumbers.higher;
import static dev.hearsay.domain.id.BlockNumbers.isBelow;

import dev.hearsay.application.base.ReorderBuffer.Item;
import dev.hearsay.application.fetch.BatchFetcher;
import dev.hearsay.application.fetch.BatchResult;
import dev.hearsay.application.fetch.BatchResult.Outcome;
import dev.hearsay.application.fetch.NextBlocks;
import dev.hearsay.application.follower.ChannelGossip;
import dev.hearsay.application.follower.Follower;
import dev.hearsay.application.follower.MissingBlock;
import dev.hearsay.application.judge.OwnCertificate;
import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.node.Reply;
import dev.hearsay.domain.block.missing.Arrival;
import dev.hearsay.domain.channel.ChannelView;
import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Extends a ledger forward when gossip does not supply its next block. This happens in two cases.
 *
 * <p><b>The configuration at the ledger's height does not admit this node.</b> That configuration
 * may be long outdated: the organization was added later, was removed and added again, or has since
 * replaced its CA. Peers and orderers grant access according to their own, current configuration,
 * so the node simply asks them for the next blocks, until one of those blocks admits it.
 *
 * <p><b>The ledger has stalled</b> although later blocks exist and no large block is arriving. The
 * node asks the sources that gossip is not asking. If that does not help, the channel waits. Once
 * every source has answered that it lacks the next block, the ledger may skip to a join block that
 * is ahead of it, because only an operator can supply such a block. A ledger that holds only its
 * join block has nothing to abandon, so it may start with the blocks that its peers have.
 *
 * <p>With the default settings, a ledger counts as stalled after 8 s.
 *
 * <p>Confined to the follower's loop.
 */
public final class CatchUp extends NextBlocks {

  /** The advice for a block that exceeds the transport's limit. */
  public static final String RAISE_LIMIT =
      "raise peer.maxRecvMsgSize, as 'hearsay doctor' recommends";

  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");

  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(2);

  /**
   * The states of a ledger that lacks its next block, by the time since that block last made
   * progress. Each state continues the activities of the earlier ones.
   */
  private enum State {
    /** Gossip is expected to supply the block. */
    FOLLOWING(0),
    /** The node asks the sources that gossip is not asking. */
    FETCHING(8),
    /** All sources have had time to appear, so the ledger may skip if they all lack the block. */
    SKIPPABLE(16),
    /** The node warns the operator, and also asks the sources that gossip is asking. */
    WAITING(30);

    private final Duration start;

    State(int startSeconds) {
      start = Duration.ofSeconds(startSeconds);
    }
  }

  private final ChannelLedger ledger;
  private final Follower follower;
  private final HistoryPorts ports;
  private final Sources sources;
  private final BatchFetcher fetcher;
  private final OwnCertificate certificate = new OwnCertificate();

  /** The height at the last check. */
  private long height;

  /** The last time that the ledger grew, lacked nothing, or saw its next block make progress. */
  private long progressNanos;

  /**
   * For each source of a ledger that may skip, whether it has answered that it lacks the next
   * block. A source that disappears stays listed, because it may still have the block.
   */
  private final Map<String, Boolean> denials = new TreeMap<>();

  /** Whether the last check found a block at which a new ledger could start. */
  private boolean hasLateStart;

  /** Why the latest copy of the block at {@link #height} was rejected, or null if none was. */
  private @Nullable Rejection rejection;

  /** Whether the peers have denied that block to gossip. */
  private boolean isDenied;

  /** The follower's arrivals that have already counted as progress. */
  private long arrivals;

  private boolean hasFetched;

  /** Creates an instance that does nothing until {@link #start} is called. */
  public CatchUp(ChannelLedger ledger, Follower follower, HistoryPorts ports) {
    super(ports.gossip().channel(), ports.crypto(), follower);
    this.ledger = ledger;
    this.follower = follower;
    this.ports = ports;
    this.sources = new Sources(ledger, ports);
    this.fetcher =
        new BatchFetcher(
            this,
            sources.inOrder(this::peers, this::usesOrderers),
            new Semaphore(1),
            ports.forFetching());
  }

  /** Starts watching the ledger. */
  public void start() {
    progressNanos = ports.now().elapsedNanos();
    check();
  }

  /** Returns false if the last configuration checked rejects this node. */
  public boolean acceptsCertificate() {
    return certificate.isAccepted();
  }

  /** Returns whether gossip has rejected the next block for its size. */
  public boolean isNextOversized() {
    return rejection == Rejection.OVERSIZED_MESSAGE;
  }

  private void check() {
    ports.loop().after(CHECK_INTERVAL, this::check);
    Now now = ports.now();
    if (height != ledger.height() || (!hasLaterBlocks() && certificate.isAccepted())) {
      height = ledger.height();
      progressNanos = now.elapsedNanos();
      denials.clear();
      hasLateStart = false;
      rejection = null;
      follower.waitFor("");
    } else {
      checkStalled(now);
    }
    fetcher.wake();
  }

  private void checkStalled(Now now) {
    ChannelGossip node = ports.gossip();
    long number = height;
    Command inspect = new Command.InspectSupply(node.channel(), number, /* exists= */ true);
    ports.loop().when(node.request(inspect), reply -> inspected(number, reply), failure -> {});
    Optional<Item> lateStart = lateStart();
    hasLateStart = lateStart.isPresent();
    if (maySkip()) {
      sources
          .names(isAdmitted() ? sources.peersAbove(height) : peers(height), usesOrderers())
          .forEach(name -> denials.putIfAbsent(name, false));
    }
    if (arrivals != follower.arrivals()) {
      arrivals = follower.arrivals();
      progressNanos = now.elapsedNanos();
      follower.waitFor("");
    } else if (maySkipToJoinBlock() && isGapPermanent()) {
      ledger.joinBlock().ifPresent(block -> skipTo(ledger.joinNumber(), block));
    } else if (lateStart.isPresent() && isGapPermanent()) {
      skipTo(lateStart.get().number(), lateStart.get().block());
    } else if (state() == State.WAITING) {
      boolean isNew = follower.problem().isEmpty();
      MissingBlock missing = missingBlock();
      String problem =
          certificate.isAccepted()
              ? missing.describe(wayOut(missing.cause()))
              : OwnCertificate.REJECTED;
      follower.waitFor(problem);
      if (isNew) {
        LOG.warn("channel '{}' is waiting: {}", ports.gossip().channel(), problem);
      }
    }
  }

  private State state() {
    return Stream.of(State.WAITING, State.SKIPPABLE, State.FETCHING)
        .filter(state -> ports.now().hasPassed(state.start, progressNanos))
        .findFirst()
        .orElse(State.FOLLOWING);
  }

  private boolean maySkip() {
    return maySkipToJoinBlock() || ledger.isNew();
  }

  private boolean maySkipToJoinBlock() {
    return isBeforeJoinBlock() && !isRequiredBefore(ledger.joinNumber());
  }

  /** Returns whether the consumer needs a block that is below the given number. */
  private boolean isRequiredBefore(long number) {
    return isBelow(ledger.requiredFrom(), number);
  }

  private void skipTo(long number, Bytes block) {
    ledger.allowSkipTo(number);
    follower.skipTo(number, block);
  }

  /**
   * Returns the lowest waiting block at which a new ledger could start. A peer must have committed
   * that block.
   */
  private Optional<Item> lateStart() {
    List<Item> waiting = ledger.isNew() ? follower.waitingBlocks() : List.of();
    return IntStream.range(0, waiting.size())
        .filter(index -> isCredible(waiting, index))
        .mapToObj(waiting::get)
        .findFirst()
        .filter(start -> isBelow(start.number(), ports.gossip().advertisedHeight()))
        .filter(start ->
            !isRequiredBefore(start.number())
                && ledger.missingConfiguration(start.block()).isEmpty());
  }

  /**
   * An orderer can sign a block with any number, so another block must extend the block, unless the
   * application has named it.
   */
  private boolean isCredible(List<Item> waiting, int index) {
    Item block = waiting.get(index);
    if (block.number() == ledger.requiredFrom() && block.number() != BlockNumbers.HIGHEST) {
      return true;
    }
    return index + 1 < waiting.size()
        && waiting.get(index + 1).number() == block.number() + 1
        && ports
            .crypto()
            .linkOf(waiting.get(index + 1).block())
            .follows(block.number() + 1, ports.crypto().linkOf(block.block()).hash());
  }

  /** Names the next block, unless only the consumer's first block keeps the channel waiting. */
  private MissingBlock missingBlock() {
    Optional<Item> afterGap = follower.afterGap();
    boolean isFirstMissing =
        rejection == null && afterGap.filter(item -> isRequiredBefore(item.number())).isPresent();
    return new MissingBlock(
        isFirstMissing ? higher(height, ledger.requiredFrom()) : height,
        rejection,
        isDenied,
        afterGap.map(Item::block).flatMap(ledger::missingConfiguration).orElse(null),
        ports.gossip().peers());
  }

  private String wayOut(MissingBlock.Cause cause) {
    boolean awaitsDenials = maySkipToJoinBlock() || hasLateStart;
    return switch (cause) {
      case OVERSIZED -> RAISE_LIMIT;
      case UNVERIFIED -> "";
      case FORK -> awaitsDenials ? awaitedDenial() : "";
      case UNVERIFIABLE, CONFIGURATION, UNREPORTED, DENIED, UNSENT ->
          awaitsDenials ? awaitedDenial() : wayToSkip();
    };
  }

  private String awaitedDenial() {
    String awaited =
        denials.entrySet().stream()
            .filter(denial -> !denial.getValue())
            .map(Map.Entry::getKey)
            .findFirst()
            .orElse("a peer or orderer that is ahead");
    return "wait for an answer from "
        + awaited
        + (hasLateStart
            ? "; if that source is gone for good, restart the node"
            : "; to start at the join block instead, stop the node and move the block log aside");
  }

  private String wayToSkip() {
    String policy = "pass GapPolicy.startAt or GapPolicy.skip to NodeBuilder.channel";
    String joinBlock =
        "pass a newer configuration block to 'hearsay channel join' or, in an application, to"
            + " NodeBuilder.channel";
    if (isBeforeJoinBlock()) {
      return policy + " to continue at the join block";
    }
    if (!isRequiredBefore(follower.afterGap().map(Item::number).orElse(height + 1))) {
      return joinBlock;
    }
    boolean isPolicyEnough =
        missingBlock().configuration() == null && (ledger.isNew() || !ledger.isStored());
    String withJoinBlock = ledger.isStored() ? joinBlock + ", and also " + policy : joinBlock;
    return isPolicyEnough ? policy : withJoinBlock;
  }

  private void inspected(long number, Reply reply) {
    if (reply instanceof Reply.Supply(var supply)) {
      isDenied = supply.isDenied();
      supply.rejection().ifPresent(reason -> rejected(number, reason));
      if (supply.arrival() == Arrival.ARRIVING) {
        arriving();
      }
    }
  }

  /** A wrong previous hash is never replaced, because no other reason proves a fork. */
  private void rejected(long number, Rejection reason) {
    if (number == height && rejection != Rejection.WRONG_PREVIOUS_HASH) {
      rejection = reason;
    }
  }

  @Override
  public void arriving() {
    follower.markArriving();
  }

  private boolean hasLaterBlocks() {
    return follower.hasGap()
        || isProven()
        || isBeforeJoinBlock()
        || isBelow(ledger.height(), ports.gossip().advertisedHeight());
  }

  /** Returns whether the node has verified the next block or a later one. */
  private boolean isProven() {
    ChannelGossip node = ports.gossip();
    return isBelow(
        ledger.height(),
        node.view().channel(node.channel()).map(ChannelView::provenHeight).orElse(0L));
  }

  /**
   * Returns whether gossip cannot be relied on for the next block. The node never delivers a block
   * twice, so a verified block that is neither stored nor waiting is lost. Below a waiting block,
   * gossip is normally still asking for the next block. A node that has rejoined the channel does
   * not know about the waiting blocks, but they still fill its subscription.
   */
  private boolean isBeyondGossip() {
    boolean isGossipAsking = follower.hasGap() && state() != State.WAITING;
    return isBeforeJoinBlock()
        || hasLateStart
        || follower.isNextGivenUp()
        || (isProven() ? !isGossipAsking : follower.hasGap());
  }

  private boolean isBeforeJoinBlock() {
    return !isBelow(ledger.joinNumber(), ledger.height());
  }

  private boolean isGapPermanent() {
    return !denials.isEmpty()
        && !denials.containsValue(false)
        && state().compareTo(State.SKIPPABLE) >= 0;
  }

  /** Gossip normally asks the peers itself. Asking twice would double the load. */
  private List<NetworkMember> peers(long number) {
    if (!isAdmitted()) {
      return sources.possibleMembers();
    }
    return isBeyondGossip() ? sources.peersAbove(number) : List.of();
  }

  /**
   * A leader or a stand-in asks the orderers too, but does not reveal their response. A candidate
   * that is not admitted can become neither.
   */
  private boolean usesOrderers() {
    return switch (ports.delivery().leadership()) {
      case NONE -> false;
      case STATIC -> isBeyondGossip();
      case ELECTED -> isBeyondGossip() || !isAdmitted();
    };
  }

  @Override
  public boolean prepare() {
    if (follower.isWaitingForNode()) {
      follower.then(() -> ports.loop().execute(fetcher::wake));
      return false;
    }
    boolean isNeeded = hasFetched || state() != State.FOLLOWING;
    hasFetched = false;
    return !isAdmitted() || (isNeeded && hasLaterBlocks());
  }

  private boolean isAdmitted() {
    if (!ledger.isMember()) {
      return false;
    }
    certificate.check(ledger.config(), ports.crypto());
    return certificate.isAccepted();
  }

  @Override
  public Verdict accept(long number, Bytes block, String source) {
    Verdict verdict = super.accept(number, block, source);
    if (verdict instanceof Verdict.Rejected) {
      rejected(number, isFork(number, block) ? Rejection.WRONG_PREVIOUS_HASH : Rejection.BAD_BLOCK);
    } else {
      hasFetched = true;
    }
    return verdict;
  }

  @Override
  public Duration finished(BatchResult result) {
    if (maySkip() && !result.source().isEmpty()) {
      denials.put(result.source(), result.outcome() == Outcome.LACKING);
    }
    return Duration.ZERO;
  }
}
