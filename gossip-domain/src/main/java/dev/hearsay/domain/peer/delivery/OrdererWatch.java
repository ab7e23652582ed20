// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.peer.delivery;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.config.OrderingService.Orderer;
import dev.hearsay.domain.event.DeliveryEnd;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.OrdererClient.Content;
import dev.hearsay.domain.port.OrdererClient.DeliverRequest;
import dev.hearsay.domain.time.Now;
import dev.hearsay.domain.time.Progress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds out when a channel's next block exists, by waiting for its header at several orderers. An
 * idle orderer cannot be told from a hung one, so one orderer is not enough.
 *
 * <p>An orderer sends nothing until it has the block, not even a confirmation of the request. The
 * watch therefore counts an orderer as <em>connected</em> once the request to it has outlasted the
 * connect timeout, plus a margin, without failing.
 *
 * <p>Fabric 2.5 sends the whole block instead of the header. By default, the watch therefore asks
 * only two orderers, and takes the first bytes as the answer: a false answer only starts a
 * delivery, which verifies its blocks. A {@link #verifying} watch asks all orderers, and downloads
 * one answer at a time. Failures are not logged, because a follower may have no route to the
 * orderers.
 *
 * <p>A request stays open until it is answered, even if the watch has stopped, because orderers
 * count a canceled request as a failure. Confined to one thread.
 */
@InternalApi
public final class OrdererWatch {

  /** The delay before a second orderer is asked. A block that exists is reported sooner. */
  private static final Duration SECOND_REQUEST_DELAY = Duration.ofMillis(500);

  /** How often to check whether a large answer is still arriving. */
  private static final Duration ARRIVAL_CHECK_INTERVAL = Duration.ofMillis(500);

  /** The component that waits for the block. */
  public interface Listener {

    /** Called when an orderer has the block. The watch has stopped by then. */
    void exists(Answer answer);

    /** Called when the watch starts or stops waiting at any connected orderer. */
    default void connected(boolean isConnected) {}

    /** Called when a request has ended without a valid answer, before the watch asks again. */
    default void failed(DeliveryEnd cause) {}
  }

  /**
   * An orderer's answer that the block exists.
   *
   * @param nanos when the answer arrived, on the monotonic clock
   * @param waited how long the orderer took to answer
   * @param followsOutage whether all orderers had been unreachable before this request
   */
  public record Answer(Orderer orderer, long nanos, Duration waited, boolean followsOutage) {}

  /** What counts as an answer, and how many orderers are asked for one. */
  private enum Evidence {
    FIRST_BYTES(2),
    VERIFIED_HEADER(Integer.MAX_VALUE);

    private final int maxOrderers;

    Evidence(int maxOrderers) {
      this.maxOrderers = maxOrderers;
    }
  }

  private record Request(
      Orderer orderer, long askedNanos, boolean followsOutage, Progress progress) {}

  private final ChannelId channel;
  private final DeliveryPorts ports;
  private final OrdererSelector selector;
  private final Listener listener;
  private final Evidence evidence;
  private final BiPredicate<DeliverRequest, Bytes> verifier;

  /** The unanswered requests, keyed by delivery number. */
  private final Map<Long, Request> requests = new LinkedHashMap<>();

  /**
   * The orderers that are presumed to be up. An orderer is removed when it cannot be dialed, and is
   * added again when it is connected. If the set is empty, the ordering service has an outage.
   */
  private final Set<Orderer> presumedUp = new HashSet<>();

  /** The request for the awaited header. */
  private DeliverRequest awaited;

  private long startedNanos;

  /** The only timer that counts. Timers cannot be canceled, so earlier ones are ignored. */
  private @Nullable DeliveryTimer lastTimer;

  private boolean isWatching;

  /** The value that was last passed to {@link Listener#connected}. */
  private boolean isReportedAsConnected;

  /** Creates a watch, which does nothing until {@link #start} is called. */
  public OrdererWatch(ChannelId channel, DeliveryPorts ports, Listener listener) {
    this(channel, ports, Evidence.FIRST_BYTES, (request, header) -> true, listener);
  }

  private OrdererWatch(
      ChannelId channel,
      DeliveryPorts ports,
      Evidence evidence,
      BiPredicate<DeliverRequest, Bytes> verifier,
      Listener listener) {
    this.evidence = evidence;
    this.verifier = verifier;
    this.channel = channel;
    this.awaited = new DeliverRequest.NewestHeader(channel);
    this.ports = ports;
    this.selector = ports.selector();
    this.listener = listener;
  }

  /** Creates a watch that reports only the answers that pass a check of the request and header. */
  public static OrdererWatch verifying(
      ChannelId channel,
      DeliveryPorts ports,
      BiPredicate<DeliverRequest, Bytes> verifier,
      Listener listener) {
    return new OrdererWatch(channel, ports, Evidence.VERIFIED_HEADER, verifier, listener);
  }

  /**
   * Starts waiting for a block. Open requests for the same block are kept. An open request for
   * another block is canceled, and its orderer counts as lagging.
   *
   * @param next the unsigned number of the block
   */
  public void start(long next, List<Orderer> orderers, Now now) {
    start(new DeliverRequest.Range(channel, next, next, Content.HEADERS), orderers, now);
  }

  /** Starts waiting for the header of the newest block, which an orderer sends at once. */
  public void startAtNewest(List<Orderer> orderers, Now now) {
    start(new DeliverRequest.NewestHeader(channel), orderers, now);
  }

  private void start(DeliverRequest header, List<Orderer> orderers, Now now) {
    selector.replace(orderers);
    if (!header.equals(awaited)) {
      requests.forEach((delivery, request) -> {
        ports.client().cancel(delivery);
        selector.failed(request.orderer(), DeliveryEnd.LAGGING, now);
      });
      requests.clear();
    }
    awaited = header;
    startedNanos = now.elapsedNanos();
    isWatching = true;
    presumedUp.clear();
    presumedUp.addAll(orderers);
    proceed(now);
  }

  /** Stops asking orderers and reporting their answers. */
  public void stop() {
    isWatching = false;
    reportConnected(false);
  }

  /** Stops the watch, and cancels its requests. */
  void cancel() {
    stop();
    requests.keySet().forEach(ports.client()::cancel);
    requests.clear();
  }

  boolean isWatching() {
    return isWatching;
  }

  /** Handles a timer. */
  public void wake(DeliveryTimer timer, Now now) {
    if (timer.equals(lastTimer)) {
      proceed(now);
    }
  }

  /** Handles a part of a large answer. */
  public void receiving(long delivery, int bytes, Now now) {
    Request request = requests.get(delivery);
    if (request == null) {
      return;
    }
    // A stopped watch reports no answer, so it has nothing to verify.
    boolean firstBytesSuffice = evidence == Evidence.FIRST_BYTES || !isWatching;
    boolean isAnotherAnswerArriving = !request.progress().isArriving(now) && isAnswerArriving(now);
    if (firstBytesSuffice) {
      received(delivery, Bytes.EMPTY, now);
    } else if (isAnotherAnswerArriving) {
      // Only one answer is downloaded at a time.
      requests.remove(delivery);
      ports.client().cancel(delivery);
      proceed(now);
    } else {
      request.progress().advance(bytes, now);
    }
  }

  /** Handles a header, or a whole block. */
  public void received(long delivery, Bytes header, Now now) {
    Request request = requests.remove(delivery);
    if (request == null) {
      return;
    }
    ports.client().cancel(delivery);
    if (isWatching && !verifier.test(awaited, header)) {
      selector.failed(request.orderer(), DeliveryEnd.INVALID_BLOCK, now);
      listener.failed(DeliveryEnd.INVALID_BLOCK);
      proceed(now);
      return;
    }
    selector.served(request.orderer());
    if (isWatching) {
      stop();
      Duration waited = now.since(request.askedNanos());
      listener.exists(
          new Answer(request.orderer(), now.elapsedNanos(), waited, request.followsOutage()));
    }
  }

  /** Handles the end of a request. */
  public void ended(long delivery, DeliveryEnd cause, Now now) {
    Request request = requests.remove(delivery);
    if (request == null) {
      return;
    }
    // Proxies close idle connections, which is not a failure of the orderer.
    boolean wasClosedWhileIdle =
        cause == DeliveryEnd.CONNECTION_LOST && hasOutlastedConnectTimeout(request, now);
    if (wasClosedWhileIdle) {
      selector.served(request.orderer());
    } else {
      selector.failed(request.orderer(), cause, now);
    }
    if (cause == DeliveryEnd.UNREACHABLE) {
      presumedUp.remove(request.orderer());
    }
    listener.failed(cause);
    proceed(now);
  }

  private void proceed(Now now) {
    if (!isWatching) {
      return;
    }
    List<Orderer> connected = connectedOrderers(now);
    presumedUp.addAll(connected);
    reportConnected(!connected.isEmpty());
    askMore(now);
    setTimer(now);
  }

  /** Asks more orderers, as far as the selector has any that are not paused after a failure. */
  private void askMore(Now now) {
    while (needsAnotherRequest(now)) {
      Optional<Orderer> orderer = selector.next(now, askedOrderers());
      if (orderer.isEmpty()) {
        return;
      }
      ask(orderer.get(), now);
    }
  }

  private boolean needsAnotherRequest(Now now) {
    boolean oneRequestSuffices = hasJustStarted(now) || isAnswerArriving(now);
    return requests.size() < (oneRequestSuffices ? 1 : evidence.maxOrderers);
  }

  private boolean hasJustStarted(Now now) {
    return !now.hasPassed(SECOND_REQUEST_DELAY, startedNanos);
  }

  /** Sets a timer for the next time that a request may be due or an orderer counts as connected. */
  private void setTimer(Now now) {
    List<Duration> delays = new ArrayList<>();
    if (hasJustStarted(now)) {
      delays.add(SECOND_REQUEST_DELAY.minus(now.since(startedNanos)));
    }
    if (isAnswerArriving(now)) {
      delays.add(ARRIVAL_CHECK_INTERVAL);
    }
    if (needsAnotherRequest(now)) {
      selector.shortestPause(now, askedOrderers()).ifPresent(delays::add);
    }
    for (Request request : requests.values()) {
      if (!hasOutlastedConnectTimeout(request, now)) {
        delays.add(selector.timeToConnect().minus(now.since(request.askedNanos())));
      }
    }
    if (!delays.isEmpty()) {
      lastTimer = new DeliveryTimer();
      ports.scheduler().schedule(Collections.min(delays), lastTimer);
    }
  }

  private void ask(Orderer orderer, Now now) {
    long delivery = ports.deliveryNumbers().getAsLong();
    boolean followsOutage = presumedUp.isEmpty();
    requests.put(delivery, new Request(orderer, now.elapsedNanos(), followsOutage, new Progress()));
    ports.client().deliver(delivery, orderer, awaited);
    ports.client().request(delivery, 1);
  }

  /** Returns the orderers whose open requests have outlasted the connect timeout. */
  List<Orderer> connectedOrderers(Now now) {
    return requests.values().stream()
        .filter(request -> hasOutlastedConnectTimeout(request, now))
        .map(Request::orderer)
        .toList();
  }

  private List<Orderer> askedOrderers() {
    return requests.values().stream().map(Request::orderer).toList();
  }

  /** Returns whether a large answer is arriving at the minimum rate. */
  public boolean isAnswerArriving(Now now) {
    return requests.values().stream().anyMatch(request -> request.progress().isArriving(now));
  }

  private boolean hasOutlastedConnectTimeout(Request request, Now now) {
    return now.hasPassed(selector.timeToConnect(), request.askedNanos());
  }

  /** Returns what the listener was last told through {@link Listener#connected}. */
  public boolean isConnected() {
    return isReportedAsConnected;
  }

  private void reportConnected(boolean isConnected) {
    if (isConnected != isReportedAsConnected) {
      isReportedAsConnected = isConnected;
      listener.connected(isConnected);
    }
  }
}
