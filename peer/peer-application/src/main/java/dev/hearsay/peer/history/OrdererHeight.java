// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.history;

import static dev.hearsay.domain.id.BlockNumbers.isBelow;

import dev.hearsay.application.eventloop.LoopScope;
import dev.hearsay.application.follower.Follower;
import dev.hearsay.domain.config.OrderingService.Orderer;
import dev.hearsay.domain.event.DeliveryEnd;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.peer.delivery.OrdererSelector;
import dev.hearsay.domain.peer.delivery.OrdererWatch;
import dev.hearsay.domain.port.BlockFormat;
import dev.hearsay.domain.time.Now;
import dev.hearsay.peer.delivery.ChannelDelivery;
import dev.hearsay.peer.delivery.DeliveryClientSettings.Leadership;
import dev.hearsay.peer.delivery.OrdererWatches;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Learns a channel's {@link ReportedHeight} from its orderers. A stream of blocks does not reveal
 * where it ends, and all of a node's peers may be behind too. The height tells a starting node how
 * far it has to catch up, and gives a leader a reason to suspect its orderer.
 *
 * <p>The node first waits for the header of its next block. If the orderers have none, it is level,
 * and has downloaded nothing. Otherwise, it asks for the header of the newest block. A Fabric 2.5
 * orderer sends the whole block, so the node asks rarely:
 *
 * <ul>
 *   <li>Until it has reached a recent height, and a second orderer has answered too.
 *   <li>At growing intervals while the ledger is behind, or while a leader receives many blocks.
 * </ul>
 *
 * <p>Confined to the follower's loop.
 */
public final class OrdererHeight {

  /** The number of blocks that a ledger may always lack, because they may be in transit. */
  public static final int TOLERANCE = 5;

  /**
   * How long a starting node waits for an answer, however many orderers there are. For a leader,
   * this time starts over after an outage.
   */
  static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(10);

  /** How long one orderer may be silent. This leaves time to ask another one. */
  private static final Duration REQUEST_TIMEOUT = ANSWER_TIMEOUT.dividedBy(2);

  /** How long a starting node waits at most, even if its ledger keeps growing. */
  static final Duration MAX_WAIT = Duration.ofDays(1);

  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);
  private static final Duration FIRST_PAUSE = Duration.ofSeconds(30);
  private static final int MAX_DOUBLINGS = 4;

  /** A leader that has caught up receives at least this many blocks between two requests. */
  private static final int BLOCKS_PER_REQUEST = 100;

  private final ChannelLedger ledger;
  private final Follower follower;
  private final BlockFormat format;
  private final Supplier<Optional<ChannelDelivery>> delivery;
  private final HistoryPorts ports;
  private final long firstHeight;
  private final long startedNanos;
  private final ReportedHeight reported;

  /**
   * Closed as soon as the watch has done its job. Otherwise, a Fabric 2.5 orderer would answer its
   * open requests with copies of the next block.
   */
  private final LoopScope watchScope;

  private enum Phase {
    /** The node is waiting for the header of its next block. */
    WATCHING,
    /** A new block exists, so the node needs the orderers' height. */
    ASKING,
    /**
     * The node has been level with the orderers, or their height has expired. This phase is final.
     */
    SETTLED
  }

  private Phase phase;

  /** Whether a starting node has to wait, for an answer or for blocks. */
  private boolean isWaiting;

  /** Why a leader cannot reach its orderer, in words that any client may read, or empty. */
  private String outage = "";

  /** When the node began to need an answer. */
  private long waitingNanos;

  private @Nullable Request request;
  private boolean isWatchConnected;
  private OrdererSelector selector;
  private int answers;
  private @Nullable Orderer lastAnswerer;

  /** Whether a second orderer has answered, or is up but will not answer. */
  private boolean hasSecondOpinion;

  /** Whether a question has ended as it does with a client that cannot ask for the newest block. */
  private boolean wasNotUnderstood;

  /** Whether this node is a leader that has no height yet, and cannot reach any orderer. */
  private boolean isUnableToAsk;

  /** The ledger's height when the last question was asked. */
  private long askedAt;

  /**
   * Creates an instance that does nothing until {@link #start} is called.
   *
   * @param delivery supplies the delivery from orderers while this node is the leader
   */
  public OrdererHeight(
      ChannelLedger ledger,
      Follower follower,
      BlockFormat format,
      Supplier<Optional<ChannelDelivery>> delivery,
      HistoryPorts ports) {
    this.ledger = ledger;
    this.follower = follower;
    this.format = format;
    this.delivery = delivery;
    this.ports = ports;
    this.firstHeight = ledger.height();
    this.askedAt = firstHeight;
    this.startedNanos = ports.now().elapsedNanos();
    this.waitingNanos = startedNanos;
    this.reported = new ReportedHeight(firstHeight, ports.now());
    this.selector = newSelector(ports);
    this.watchScope = ports.loop().child();
    this.isWaiting = ports.delivery().leadership() != Leadership.NONE;
    this.phase = isWaiting ? Phase.WATCHING : Phase.SETTLED;
  }

  private static OrdererSelector newSelector(HistoryPorts ports) {
    return new OrdererSelector(ports.delivery().timeouts(), ports.loop().randomness());
  }

  /** Starts watching the ledger, unless this node never contacts orderers. */
  public void start() {
    if (phase == Phase.WATCHING) {
      // The watch has its own selector, so that its backoff does not delay the first question.
      OrdererWatches.connect(
              ports.gossip().channel(),
              ports.orderers().get(),
              newSelector(ports),
              watchScope,
              new NextBlock())
          .start(firstHeight, orderers(), ports.now());
      check();
    }
  }

  private List<Orderer> orderers() {
    return ports.delivery().overridden(ledger.orderers()).orderers();
  }

  /** Returns the unsigned height that an orderer has reported, or 0. */
  public long reported() {
    return reported.value();
  }

  /** Returns why a starting node has to wait for this channel, if it has to. */
  public Optional<String> startupProblem() {
    long current = ledger.height();
    long target = reported.value();
    // The first block counts at once, although the next check has not seen it yet.
    if (!(phase == Phase.WATCHING && current != firstHeight) && !isWaiting) {
      return Optional.empty();
    }
    String failure = outage;
    return Optional.of(
        ReportedHeight.isFarBelow(current, target)
            ? "is at height %s, but an orderer reports height %s"
                .formatted(Long.toUnsignedString(current), Long.toUnsignedString(target))
            : "is asking an orderer for its height"
                + (failure.isEmpty() ? "" : " (" + failure + ")"));
  }

  private void check() {
    ports.loop().after(CHECK_INTERVAL, this::check);
    if (phase == Phase.WATCHING && (ledger.height() != firstHeight || follower.arrivals() > 0)) {
      beginAsking();
    }
    settleIfIdle();
    if (request != null) {
      request.check(ports.now());
    }
    proceed();
  }

  /** An orderer that is reachable, and does not report the next block, has no new blocks. */
  private void settleIfIdle() {
    if (isWatchConnected
        && phase == Phase.WATCHING
        && ledger.height() == firstHeight
        && !isCutOff()) {
      phase = Phase.SETTLED;
      isWaiting = false;
      ports.loop().execute(watchScope::close);
    }
  }

  /** A leader begins with the orderer that it uses. */
  private void beginAsking() {
    watchScope.close();
    waitingNanos = ports.now().elapsedNanos();
    isWaiting = true;
    phase = Phase.ASKING;
    Endpoint own = delivery.get().map(leading -> leading.view().orderer()).orElse(Endpoint.NONE);
    orderers().stream().filter(each -> each.endpoint().equals(own)).forEach(selector::served);
  }

  /** Settles if the answers allow it, and asks the next question if one is due. */
  private void proceed() {
    Now now = ports.now();
    observeOutage(now);
    boolean isDisconnected =
        delivery.get().filter(leading -> !leading.view().isConnected()).isPresent();
    if (reported.observe(ledger.height(), isDisconnected, now)) {
      phase = Phase.SETTLED;
    }
    if (reported.isAhead()) {
      waitingNanos = now.elapsedNanos();
    }
    if (hasSecondOpinion) {
      settleIfLevel(now);
    }
    if (request == null) {
      askIfDue(now);
    }
    isWaiting =
        (reported.isAhead() || (phase != Phase.SETTLED && (isUnableToAsk || awaitsAnswer(now))))
            && !now.hasPassed(MAX_WAIT, startedNanos);
  }

  /** Keeps an outage from using up the time that a leader waits for its first answer. */
  private void observeOutage(Now now) {
    outage = delivery.get().map(ChannelDelivery::outage).orElse("");
    boolean wasUnableToAsk = isUnableToAsk;
    boolean hasGivenUp = wasNotUnderstood || (phase == Phase.ASKING && !isWaiting);
    isUnableToAsk = answers == 0 && !hasGivenUp && isCutOff();
    if (isUnableToAsk && phase == Phase.ASKING) {
      waitingNanos = now.elapsedNanos();
    } else if (wasUnableToAsk && !isUnableToAsk) {
      selector = newSelector(ports); // Its retry pauses could outlast the wait for an answer.
    }
  }

  private boolean isCutOff() {
    return delivery.get().filter(ChannelDelivery::isCutOff).isPresent();
  }

  private void settleIfLevel(Now now) {
    if (reported.isReached(now)) {
      phase = Phase.SETTLED;
    }
  }

  private boolean awaitsAnswer(Now now) {
    return !now.hasPassed(ANSWER_TIMEOUT, waitingNanos)
        || (request != null && request.watch.isAnswerArriving(now));
  }

  /** Prefers another orderer than the last one, which may be lagging or lying. */
  private void askIfDue(Now now) {
    // A lagging orderer sends no block beyond its answer, so only another orderer can expose it.
    boolean lacksSecondAnswer =
        lastAnswerer != null
            && !hasSecondOpinion
            && !reported.isAhead()
            && !isBelow(reported.value(), ledger.height());
    if (!isDue(now) && !lacksSecondAnswer) {
      return;
    }
    selector.replace(orderers());
    List<Orderer> last = lastAnswerer == null ? List.of() : List.of(lastAnswerer);
    Optional<Orderer> other = selector.next(now, last);
    if (other.isEmpty()) {
      settleIfLevel(now);
    }
    other
        .or(() -> isDue(now) ? selector.next(now) : Optional.empty())
        .ifPresent(orderer -> {
          askedAt = ledger.height();
          request = new Request(orderer);
        });
  }

  private boolean isDue(Now now) {
    long height = ledger.height();
    if (phase == Phase.ASKING && !reported.isAhead()) {
      return awaitsAnswer(now) || height != askedAt;
    }
    Duration pause = FIRST_PAUSE.multipliedBy(1L << Math.clamp(answers - 1, 0, MAX_DOUBLINGS));
    boolean isBusy = delivery.get().isPresent() && !isBelow(height, askedAt + BLOCKS_PER_REQUEST);
    return (reported.isAhead() || isBusy) && reported.isOlderThan(pause, now);
  }

  private void answered(Orderer orderer, long height) {
    reported.answer(height, ports.now());
    answers++;
    selector.served(orderer);
    hasSecondOpinion |= isSecond(orderer);
    lastAnswerer = orderer;
    proceed();
  }

  /** A node that has one answer does not wait for an orderer that is down. */
  private void unanswered(Orderer orderer, DeliveryEnd cause) {
    selector.failed(orderer, cause, ports.now());
    settleIfLevel(ports.now());
    hasSecondOpinion |=
        phase == Phase.SETTLED && isSecond(orderer) && cause != DeliveryEnd.UNREACHABLE;
    wasNotUnderstood |= cause == DeliveryEnd.NOT_FOUND;
    proceed();
  }

  private boolean isSecond(Orderer orderer) {
    return lastAnswerer != null && !lastAnswerer.equals(orderer);
  }

  /** What the watch for the node's next block reports. */
  private final class NextBlock implements OrdererWatch.Listener {
    @Override
    public void exists(OrdererWatch.Answer answer) {
      if (phase == Phase.WATCHING) {
        selector.served(answer.orderer());
        beginAsking();
        proceed();
      }
    }

    @Override
    public void connected(boolean isConnected) {
      isWatchConnected = isConnected;
      settleIfIdle();
    }
  }

  /** One question to one orderer, which is a watch for its newest block. */
  private final class Request implements OrdererWatch.Listener {
    private final LoopScope scope = ports.loop().child();
    private final long sentNanos = ports.now().elapsedNanos();
    private final Orderer orderer;
    private final OrdererWatch watch;
    private long height;

    Request(Orderer orderer) {
      this.orderer = orderer;
      this.watch =
          OrdererWatches.connect(
              ports.orderers().get(),
              newSelector(ports),
              scope,
              own ->
                  OrdererWatch.verifying(
                      ports.gossip().channel(), own, (_, header) -> read(header), this));
      scope.onClose(watch::stop);
      watch.startAtNewest(List.of(orderer), ports.now());
    }

    /** Reads the height, and rejects it if the orderer is behind this node. */
    private boolean read(Bytes header) {
      height = format.numberOf(header).map(newest -> newest + 1).orElse(0L);
      return height != 0 && !isBelow(height, askedAt);
    }

    void check(Now now) {
      if (now.hasPassed(REQUEST_TIMEOUT, sentNanos) && !watch.isAnswerArriving(now)) {
        failed(DeliveryEnd.LAGGING);
      }
    }

    @Override
    public void exists(OrdererWatch.Answer answer) {
      end();
      answered(orderer, height);
    }

    @Override
    public void failed(DeliveryEnd cause) {
      end();
      unanswered(orderer, cause == DeliveryEnd.INVALID_BLOCK ? DeliveryEnd.LAGGING : cause);
    }

    private void end() {
      scope.close();
      request = null;
    }
  }
}
