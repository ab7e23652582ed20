// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.history;

import static dev.hearsay.domain.id.BlockNumbers.higher;
import static dev.hearsay.domain.id.BlockNumbers.isBelow;

import dev.hearsay.application.delivery.DeliveryClientSettings.Leadership;
import dev.hearsay.application.delivery.OrdererWatches;
import dev.hearsay.application.eventloop.LoopScope;
import dev.hearsay.application.ledger.Follower;
import dev.hearsay.domain.config.OrderingService.Orderer;
import dev.hearsay.domain.delivery.DeliveryView;
import dev.hearsay.domain.delivery.OrdererSelector;
import dev.hearsay.domain.delivery.OrdererWatch;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.port.BlockFormat;
import dev.hearsay.domain.port.DeliveryEnd;
import dev.hearsay.domain.port.OrdererClient;
import dev.hearsay.domain.port.OrdererClient.DeliverRequest;
import dev.hearsay.domain.port.OrdererListener;
import dev.hearsay.domain.time.Now;
import dev.hearsay.domain.time.Progress;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Learns whether a starting node is level with a channel's orderers. A stream of blocks does not
 * reveal where it ends, and all of a node's peers may be behind too.
 *
 * <p>The node first waits for the header of its next block. If the orderers have none, it is level,
 * and has downloaded nothing. Otherwise, it asks for the header of the newest block. A Fabric 2.5
 * orderer sends the whole block, so the node asks rarely:
 *
 * <ul>
 *   <li>Until it has reached a recent height, and a second orderer has reported no higher one.
 *   <li>At growing intervals while the ledger is behind, or while a leader receives many blocks.
 * </ul>
 *
 * <p>A failed question is not an answer. The node stops waiting after {@link #ANSWER_TIMEOUT}, but
 * asks again while its ledger grows. If it then learns that it is far behind, it reports a {@link
 * #lastingProblem}.
 *
 * <p>An answer is only a claim, because its signatures may depend on a configuration that the
 * ledger has not reached. The node therefore waits for no height indefinitely, and once it has
 * reached a confirmed height or has been level for {@link #TRUSTED_AFTER}, no claim affects its
 * readiness again.
 *
 * <p>Confined to the follower's loop, except where noted.
 */
public final class OrdererHeight {

  /** The number of blocks that a ledger may always lack, because they may be in transit. */
  public static final int TOLERANCE = 5;

  /** How long a starting node waits for an answer, however many orderers there are. */
  static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(10);

  /** How long one orderer may be silent. This leaves time to ask another one. */
  private static final Duration REQUEST_TIMEOUT = ANSWER_TIMEOUT.dividedBy(2);

  /** A starting node has caught up if it reaches a reported height within this time. */
  static final Duration RECENT = Duration.ofSeconds(10);

  /** How long a reported height is believed while the ledger does not grow. */
  static final Duration STALL_TIMEOUT = Duration.ofMinutes(5);

  /** A node that has been level for this long falls behind because of new traffic, if at all. */
  private static final Duration TRUSTED_AFTER = Duration.ofMinutes(5);

  /** How long a starting node waits at most, even if its ledger keeps growing. */
  static final Duration MAX_WAIT = Duration.ofDays(1);

  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);
  private static final Duration FIRST_PAUSE = Duration.ofSeconds(30);
  private static final int MAX_DOUBLINGS = 4;

  /** A leader that has caught up receives at least this many blocks between two requests. */
  private static final int BLOCKS_PER_REQUEST = 100;

  private final ChannelLedger ledger;
  private final Follower follower;
  private final BlockFormat.Headers format;
  private final Supplier<Optional<DeliveryView>> delivery;
  private final HistoryPorts ports;
  private final long firstHeight;
  private final OrdererSelector selector;

  /** Separate, so that the watch's backoff during an outage does not delay the first question. */
  private final OrdererSelector watchSelector;

  private enum Phase {
    /** The node is waiting for the header of its next block. */
    WATCHING,
    /** A new block exists, so the node needs the orderers' height. */
    ASKING,
    /** The node seems to be level, but no two orderers have confirmed that. */
    LEVEL,
    /** The node no longer has to wait. This phase is final. */
    SETTLED
  }

  private volatile Phase phase;

  /** The height that the node believes, or 0. */
  private volatile long reported;

  /** Whether the node has waited for an answer for as long as it should. */
  private volatile boolean hasWaitedEnough;

  /** Whether the ledger has stayed below a reported height for {@link #RECENT}. */
  private volatile boolean hasLagged;

  /** The last two orderers that have answered, with the latest at the end. */
  private final SequencedSet<Orderer> answerers = new LinkedHashSet<>();

  /**
   * Closed as soon as the watch has done its job. Otherwise, a Fabric 2.5 orderer would answer its
   * open requests with copies of the next block.
   */
  private final LoopScope watchScope;

  private @Nullable Request request;
  private int answers;
  private long startedNanos;
  private long answeredNanos;

  /** The last time that the node was not in {@link Phase#LEVEL}. */
  private long unsureNanos;

  /** When the node began to need an answer. */
  private long waitingNanos;

  /** The ledger's height when the last question was asked. */
  private long askedAt;

  /** The ledger's height at the last check. */
  private long height;

  /** The last time that the ledger grew. */
  private long grownNanos;

  /** The last time that the ledger lacked nothing. */
  private long levelNanos;

  /** The last time that the ledger grew, lacked nothing, or had no orderer to get blocks from. */
  private long progressNanos;

  /**
   * Creates an instance that does nothing until {@link #start} is called.
   *
   * @param delivery supplies the status of the delivery from orderers while this node is the leader
   */
  public OrdererHeight(
      ChannelLedger ledger,
      Follower follower,
      BlockFormat format,
      Supplier<Optional<DeliveryView>> delivery,
      HistoryPorts ports) {
    this.ledger = ledger;
    this.follower = follower;
    this.format = BlockFormat.Headers.of(format);
    this.delivery = delivery;
    this.ports = ports;
    this.firstHeight = ledger.height();
    this.askedAt = firstHeight;
    this.selector = new OrdererSelector(ports.delivery().patience(), ports.loop().randomness());
    this.watchSelector =
        new OrdererSelector(ports.delivery().patience(), ports.loop().randomness());
    this.watchScope = ports.loop().child();
    this.phase = ports.delivery().leadership() == Leadership.NONE ? Phase.SETTLED : Phase.WATCHING;
  }

  /** Starts watching the ledger, unless this node never contacts orderers. */
  public void start() {
    if (phase == Phase.SETTLED) {
      return;
    }
    Now now = ports.now();
    startedNanos = now.elapsedNanos();
    waitingNanos = startedNanos;
    answeredNanos = startedNanos;
    OrdererWatch watch =
        OrdererWatches.connect(
            ports.gossip().channel(),
            ports.orderers().get(),
            watchSelector,
            watchScope,
            new NextBlock());
    watch.start(firstHeight, orderers(), now);
    check();
  }

  private List<Orderer> orderers() {
    return ports.delivery().overridden(ledger.orderers()).orderers();
  }

  /** Returns the unsigned height that an orderer has reported, or 0. */
  public long reported() {
    return reported;
  }

  /** Returns why a starting node has to wait for this channel, if it has to. Thread-safe. */
  public Optional<String> startupProblem() {
    long current = ledger.height();
    long target = reported;
    Phase known = phase;
    if (known != Phase.SETTLED && isBelow(current + TOLERANCE, target)) {
      return Optional.of(
          "is at height %s, but an orderer reports height %s"
              .formatted(Long.toUnsignedString(current), Long.toUnsignedString(target)));
    }
    boolean isWaiting =
        switch (known) {
          case WATCHING -> !hasWaitedEnough || current != firstHeight;
          case ASKING -> !hasWaitedEnough;
          case LEVEL, SETTLED -> false;
        };
    return isWaiting ? Optional.of("is asking an orderer for its height") : Optional.empty();
  }

  /**
   * Returns the {@link #startupProblem} of a node that is not merely a moment behind. It counts
   * even if the node has become ready without an answer. Thread-safe.
   */
  public Optional<String> lastingProblem() {
    return hasLagged ? startupProblem() : Optional.empty();
  }

  private void check() {
    ports.loop().after(CHECK_INTERVAL, this::check);
    Now now = ports.now();
    trackProgress(now);
    if (now.hasPassed(STALL_TIMEOUT, progressNanos)) {
      reported = 0;
      phase = Phase.SETTLED;
    }
    if (phase == Phase.ASKING && now.hasPassed(MAX_WAIT, startedNanos)) {
      phase = Phase.SETTLED;
    }
    if (phase != Phase.LEVEL) {
      unsureNanos = now.elapsedNanos();
    } else if (now.hasPassed(TRUSTED_AFTER, unsureNanos)) {
      phase = Phase.SETTLED;
    }
    if (phase == Phase.WATCHING && (height != firstHeight || follower.hasSeenLargeBlock())) {
      beginAsking(now);
    }
    if (request != null) {
      request.check(now);
    }
    proceed(now);
  }

  private void trackProgress(Now now) {
    boolean hasGrown = height != ledger.height();
    height = ledger.height();
    grownNanos = hasGrown ? now.elapsedNanos() : grownNanos;
    levelNanos = isBehind() ? levelNanos : now.elapsedNanos();
    waitingNanos = isBehind() ? now.elapsedNanos() : waitingNanos;
    hasLagged = hasLagged || now.hasPassed(RECENT, levelNanos);
    if (hasGrown || !isBehind() || delivery.get().filter(view -> !view.isConnected()).isPresent()) {
      progressNanos = now.elapsedNanos();
    }
  }

  private boolean isBehind() {
    return isBelow(ledger.height() + TOLERANCE, reported);
  }

  private boolean hasReachedRecentHeight(Now now) {
    return reported != 0 && !isBehind() && !now.hasPassed(RECENT, answeredNanos);
  }

  /** A leader begins with the orderer that it uses. */
  private void beginAsking(Now now) {
    watchScope.close();
    waitingNanos = now.elapsedNanos();
    hasWaitedEnough = false;
    phase = Phase.ASKING;
    Endpoint own = delivery.get().map(DeliveryView::orderer).orElse(Endpoint.NONE);
    orderers().stream().filter(each -> each.endpoint().equals(own)).forEach(selector::served);
  }

  /** Settles if the answers allow it, and asks the next question if one is due. */
  private void proceed(Now now) {
    if (hasReachedRecentHeight(now) && answerers.size() >= Math.min(2, orderers().size())) {
      phase = Phase.SETTLED;
    } else if (phase == Phase.LEVEL && isBehind()) {
      phase = Phase.ASKING;
    }
    hasWaitedEnough =
        now.hasPassed(ANSWER_TIMEOUT, waitingNanos)
            && (request == null || !request.isArriving(now));
    if (request == null && isDue(now)) {
      ask(now);
    }
  }

  private boolean isDue(Now now) {
    if (phase == Phase.ASKING && !isBehind()) {
      return !hasWaitedEnough || height != askedAt;
    }
    Duration pause = FIRST_PAUSE.multipliedBy(1L << Math.clamp(answers - 1, 0, MAX_DOUBLINGS));
    boolean isBusy = delivery.get().isPresent() && !isBelow(height, askedAt + BLOCKS_PER_REQUEST);
    return (isBehind() || isBusy) && now.hasPassed(pause, answeredNanos);
  }

  /** Prefers another orderer than the last one, which may be lagging or lying. */
  private void ask(Now now) {
    selector.replace(orderers());
    List<Orderer> last = answerers.isEmpty() ? List.of() : List.of(answerers.getLast());
    Optional<Orderer> other = selector.next(now, last);
    if (other.isEmpty() && hasReachedRecentHeight(now)) {
      doWithoutSecondAnswer();
      return;
    }
    other
        .or(() -> selector.next(now))
        .ifPresent(orderer -> {
          askedAt = ledger.height();
          request = new Request(orderer);
          request.send();
        });
  }

  private void doWithoutSecondAnswer() {
    if (phase == Phase.ASKING) {
      hasLagged = false;
      phase = Phase.LEVEL;
    }
  }

  /**
   * A lower answer replaces a height that the ledger has not reached only if it describes the
   * growing ledger. Then the higher answer was false. Otherwise, the lower one may come from a
   * lagging orderer.
   */
  private void answered(Orderer orderer, long answer, Now now) {
    boolean overrules =
        !isBelow(ledger.height() + TOLERANCE, answer) && !now.hasPassed(RECENT, grownNanos);
    reported = isBehind() && !overrules ? higher(reported, answer) : answer;
    answeredNanos = now.elapsedNanos();
    answers++;
    selector.served(orderer);
    answerers.addLast(orderer);
    if (answerers.size() > 2) {
      answerers.removeFirst();
    }
    proceed(now);
  }

  private void failed(Orderer orderer, DeliveryEnd cause, Now now) {
    selector.failed(orderer, cause, now);
    if (hasReachedRecentHeight(now)) {
      doWithoutSecondAnswer();
    }
    proceed(now);
  }

  /** What the watch for the node's next block reports. */
  private final class NextBlock implements OrdererWatch.Listener {
    @Override
    public void exists(OrdererWatch.Answer answer) {
      if (phase == Phase.WATCHING) {
        selector.served(answer.orderer());
        beginAsking(ports.now());
        proceed(ports.now());
      }
    }

    @Override
    public void connected(boolean isConnected) {
      if (isConnected && phase == Phase.WATCHING && ledger.height() == firstHeight) {
        phase = Phase.LEVEL;
        ports.loop().execute(watchScope::close);
      }
    }
  }

  /** One question to one orderer. */
  private final class Request implements OrdererListener {
    private final LoopScope scope = ports.loop().child();
    private final Progress progress = new Progress();
    private final long sentNanos = ports.now().elapsedNanos();
    private final Orderer orderer;

    Request(Orderer orderer) {
      this.orderer = orderer;
    }

    void send() {
      OrdererClient client = ports.orderers().get();
      scope.onClose(client::close);
      client.start(this);
      DeliverRequest newest = DeliverRequest.newest(ports.gossip().channel());
      client.deliverThrough(1, orderer, newest, BlockNumbers.HIGHEST);
      client.request(1, 1);
    }

    boolean isArriving(Now now) {
      return progress.isArriving(now);
    }

    void check(Now now) {
      if (now.hasPassed(REQUEST_TIMEOUT, sentNanos) && !isArriving(now)) {
        fail(DeliveryEnd.LAGGING);
      }
    }

    private void fail(DeliveryEnd cause) {
      end();
      failed(orderer, cause, ports.now());
    }

    private void end() {
      scope.close();
      request = null;
    }

    @Override
    public void receiving(long number, int bytes) {
      scope.execute(() -> progress.advance(bytes, ports.now()));
    }

    /** Ignores an orderer that is behind this node. */
    @Override
    public void received(long number, Bytes header) {
      scope.execute(() ->
          format
              .numberOf(header)
              .map(newest -> newest + 1)
              .filter(answer -> answer != 0 && !isBelow(answer, askedAt))
              .ifPresentOrElse(this::accept, () -> fail(DeliveryEnd.LAGGING)));
    }

    private void accept(long answer) {
      end();
      answered(orderer, answer, ports.now());
    }

    @Override
    public void ended(long number, DeliveryEnd cause, String detail) {
      scope.execute(() -> fail(cause));
    }
  }
}
