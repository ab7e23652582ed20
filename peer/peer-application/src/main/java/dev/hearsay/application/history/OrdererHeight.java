// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.history;

import static dev.hearsay.domain.id.BlockNumbers.isBelow;

import dev.hearsay.application.delivery.DeliveryClientSettings.Leadership;
import dev.hearsay.application.eventloop.LoopScope;
import dev.hearsay.application.ledger.Follower;
import dev.hearsay.domain.config.OrderingService.Orderer;
import dev.hearsay.domain.delivery.DeliveryView;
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
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Learns the height of a channel at its orderers, by asking for the header of the newest block. A
 * stream of blocks does not reveal where it ends, and all of a node's peers may be behind too.
 *
 * <p>A Fabric 2.5 orderer sends the whole block, so the node asks rarely:
 *
 * <ul>
 *   <li>When the first new block arrives. A static leader that has missed nothing on an idle
 *       channel never asks, and neither does a static follower.
 *   <li>At startup if the node is a candidate. A follower cannot tell an idle channel from a leader
 *       whose first block is still on its way.
 *   <li>At growing intervals while the ledger is behind, or while a leader receives many blocks.
 *   <li>When a starting node reaches a height that is no longer recent.
 * </ul>
 *
 * <p>The answer is only a claim, because its signatures may depend on a configuration that the
 * ledger has not reached. Each request therefore goes to the next orderer, whose answer replaces
 * the previous one, and a starting node does not wait for any answer indefinitely.
 *
 * <p>Confined to the follower's loop, except where noted.
 *
 * <p>The {@code OrdererClient} port cannot gain a method, so a special block number requests the
 * newest header.
 */
public final class OrdererHeight {

  /** The number of blocks that a ledger may always lack, because they may be in transit. */
  public static final int TOLERANCE = 5;

  /** How long an orderer may be silent before the next one is asked. */
  static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(10);

  /** A starting node has caught up if it reaches a reported height within this time. */
  static final Duration RECENT = Duration.ofSeconds(10);

  /** How long a reported height is believed while the ledger does not grow. */
  static final Duration STALL_TIMEOUT = Duration.ofMinutes(5);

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

  /** Whether a starting node no longer has to wait. Never becomes false again. */
  private volatile boolean isSettled;

  /** The height in the last answer, or 0 if there is none that the node believes. */
  private volatile long reported;

  private volatile boolean hasAsked;
  private int rounds;
  private @Nullable Request request;
  private Endpoint lastAsked = Endpoint.NONE;
  private long firstAskedNanos;
  private long askedNanos;
  private long answeredNanos;

  /** The ledger's height when the last round began. */
  private long askedAt;

  /** The ledger's height at the last check. */
  private long height;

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
    this.isSettled = ports.delivery().leadership() == Leadership.NONE;
  }

  /** Starts watching the ledger, unless this node never contacts orderers. */
  public void start() {
    if (!isSettled) {
      check();
    }
  }

  /** Returns the unsigned height that an orderer has reported, or 0. */
  long reported() {
    return reported;
  }

  /** Returns why a starting node has to wait for this channel, if it has to. Thread-safe. */
  public Optional<String> startupProblem() {
    long current = ledger.height();
    long target = reported;
    if (isSettled || (!hasAsked && current == firstHeight)) {
      return Optional.empty();
    }
    return Optional.of(
        isBelow(current, target)
            ? "is at height %s, but an orderer reports height %s"
                .formatted(Long.toUnsignedString(current), Long.toUnsignedString(target))
            : "is asking an orderer for its height");
  }

  private void check() {
    ports.loop().after(CHECK_INTERVAL, this::check);
    Now now = ports.now();
    boolean isCutOff = delivery.get().filter(view -> !view.isConnected()).isPresent();
    if (height != ledger.height() || !isBehind() || isCutOff) {
      height = ledger.height();
      progressNanos = now.elapsedNanos();
    }
    if (now.hasPassed(STALL_TIMEOUT, progressNanos)) {
      reported = 0;
      isSettled = true;
    }
    settleIf(hasAsked && now.hasPassed(MAX_WAIT, firstAskedNanos));
    settleIfReached(now);
    if (request != null) {
      request.check(now);
    } else if (isDue(now)) {
      beginRound(now);
    }
  }

  private boolean isBehind() {
    return isBelow(ledger.height() + TOLERANCE, reported);
  }

  private void settleIfReached(Now now) {
    settleIf(reported != 0 && !isBehind() && !now.hasPassed(RECENT, answeredNanos));
  }

  private void settleIf(boolean condition) {
    if (condition) {
      isSettled = true;
    }
  }

  private boolean isDue(Now now) {
    if (!hasAsked) {
      return hasSeenBlock() || (rounds == 0 && ports.delivery().leadership() == Leadership.ELECTED);
    }
    Duration pause = FIRST_PAUSE.multipliedBy(1L << Math.min(rounds - 1, MAX_DOUBLINGS));
    boolean isBusy = delivery.get().isPresent() && !isBelow(height, askedAt + BLOCKS_PER_REQUEST);
    return (!isSettled && !isBehind())
        || ((isBehind() || isBusy) && now.hasPassed(pause, askedNanos));
  }

  private boolean hasSeenBlock() {
    return ledger.height() != firstHeight || follower.hasSeenLargeBlock();
  }

  /** Asks each orderer in turn until one answers. A leader begins with the one that it uses. */
  private void beginRound(Now now) {
    List<Orderer> orderers = ports.delivery().overridden(ledger.orderers()).orderers();
    List<Endpoint> endpoints = orderers.stream().map(Orderer::endpoint).toList();
    int next = endpoints.indexOf(lastAsked) + 1;
    if (!hasAsked) {
      hasAsked = true;
      firstAskedNanos = now.elapsedNanos();
      next = endpoints.indexOf(delivery.get().map(DeliveryView::orderer).orElse(Endpoint.NONE));
    }
    if (next < 0 && !orderers.isEmpty()) {
      next = ports.loop().randomness().nextInt(orderers.size());
    }
    rounds++;
    askedNanos = now.elapsedNanos();
    askedAt = height;
    ask(orderers, next, orderers.size());
  }

  private void ask(List<Orderer> orderers, int index, int untried) {
    if (untried == 0) {
      request = null;
      // An outage at startup says nothing, so the first block starts over.
      hasAsked = hasSeenBlock() || reported != 0;
      settleIf(hasAsked && !isBehind());
      return;
    }
    Orderer orderer = orderers.get(index % orderers.size());
    lastAsked = orderer.endpoint();
    request = new Request(() -> ask(orderers, index + 1, untried - 1));
    request.send(orderer);
  }

  /** One request to one orderer. */
  private final class Request implements OrdererListener {
    private final LoopScope scope = ports.loop().child();
    private final Progress progress = new Progress();
    private final long sentNanos = ports.now().elapsedNanos();
    private final Runnable askNext;

    Request(Runnable askNext) {
      this.askNext = askNext;
    }

    void send(Orderer orderer) {
      OrdererClient client = ports.orderers().get();
      scope.onClose(client::close);
      client.start(this);
      DeliverRequest newest = DeliverRequest.newest(ports.gossip().channel());
      client.deliverThrough(1, orderer, newest, BlockNumbers.HIGHEST);
      client.request(1, 1);
    }

    void check(Now now) {
      if (now.hasPassed(ANSWER_TIMEOUT, sentNanos) && !progress.isArriving(now)) {
        fail();
      }
    }

    private void fail() {
      scope.close();
      askNext.run();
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
              .ifPresentOrElse(this::accept, this::fail));
    }

    private void accept(long answer) {
      scope.close();
      request = null;
      reported = answer;
      answeredNanos = ports.now().elapsedNanos();
      settleIfReached(ports.now());
    }

    @Override
    public void ended(long number, DeliveryEnd cause, String detail) {
      scope.execute(this::fail);
    }
  }
}
