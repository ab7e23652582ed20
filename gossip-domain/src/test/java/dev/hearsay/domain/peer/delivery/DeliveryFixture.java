// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.peer.delivery;

import dev.hearsay.domain.config.OrderingService;
import dev.hearsay.domain.config.OrderingService.Orderer;
import dev.hearsay.domain.event.DeliveryEnd;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.port.OrdererClient;
import dev.hearsay.domain.port.OrdererListener;
import dev.hearsay.domain.port.OrdererListener.ProbeResult;
import dev.hearsay.domain.testing.TestRandomness;
import dev.hearsay.domain.testing.VirtualTime;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A block stream with a ledger that accepts every block but {@link #BAD}, and orderers that do what
 * a test says.
 */
final class DeliveryFixture implements DeliveryOwner, OrdererClient {

  static final Bytes GOOD = Bytes.utf8("block");
  static final Bytes BAD = Bytes.utf8("bad block");

  final VirtualTime time = new VirtualTime();
  final List<Request> requests = new ArrayList<>();
  final List<Request> headerRequests = new ArrayList<>();
  final List<Long> cancelled = new ArrayList<>();
  final BlockStream stream;
  OrderingService orderers;
  long height = 1;
  long statedHeight;
  long reportedHeight;
  long maxFetchedBytes = Long.MAX_VALUE;
  int permitted;
  int newCauses;
  int oldBlocks;
  boolean gaveUp;
  private long deliveries;
  private final Duration begin = Duration.ofNanos(time.now().elapsedNanos());

  /** A request that an orderer got. */
  record Request(long delivery, String orderer, long first, Duration at) {}

  private DeliveryFixture(boolean isStatic, String... names) {
    orderers = orderers(names);
    stream =
        new BlockStream(
            ChannelId.of("trade"),
            DeliverySettings.defaults(),
            isStatic,
            this,
            new DeliveryPorts(
                this,
                () -> ++deliveries,
                time.scheduler(this::wake),
                new OrdererSelector(DeliverySettings.defaults(), new TestRandomness(7))),
            time.now());
  }

  static DeliveryFixture staticLeader(String... orderers) {
    return new DeliveryFixture(true, orderers);
  }

  static DeliveryFixture dynamicLeader(String... orderers) {
    return new DeliveryFixture(false, orderers);
  }

  static OrderingService orderers(String... names) {
    return new OrderingService(
        "etcdraft",
        Stream.of(names).map(name -> new Orderer(Endpoint.of(name, 7050), List.of())).toList());
  }

  private void wake(DeliveryTimer timer, Now now) {
    stream.wake(timer, now);
  }

  /** The orderer that was asked last sends a block. */
  void receive(Bytes block) {
    permitted--;
    stream.received(last().delivery(), block, time.now(), time.now());
    stream.stored(time.now());
  }

  /** An orderer answers a request for a header. */
  void header(int request, Bytes header) {
    stream.received(headerRequests.get(request).delivery(), header, time.now(), time.now());
  }

  /** The orderer that was asked last ends its delivery. */
  void end(DeliveryEnd cause) {
    stream.ended(last().delivery(), cause, "said so", time.now());
  }

  /** The client reports that the current orderer does not answer a probe. */
  void unanswered() {
    probed(ProbeResult.ENDPOINT_UNREACHABLE);
  }

  void probed(ProbeResult finding) {
    stream.probed(last().delivery(), finding, time.now());
  }

  void pass(int seconds) {
    time.advance(Duration.ofSeconds(seconds));
  }

  Request last() {
    return requests.getLast();
  }

  /** Lets time pass, while each orderer that is asked ends its delivery at once. */
  void failFor(Duration duration, DeliveryEnd cause) {
    Duration step = Duration.ofMillis(10);
    for (Duration left = duration; left.isPositive(); left = left.minus(step)) {
      if (!stream.view().orderer().isNone()) {
        end(cause);
      }
      time.advance(step);
    }
  }

  // ---- what the stream calls

  @Override
  public long height() {
    return height;
  }

  @Override
  public OrderingService orderers() {
    return orderers;
  }

  @Override
  public long maxFetchedBytes() {
    return maxFetchedBytes;
  }

  @Override
  public long statedHeight() {
    return statedHeight;
  }

  @Override
  public long reportedHeight() {
    return reportedHeight;
  }

  @Override
  public Optional<String> add(long number, Bytes block, boolean isOld) {
    if (number != height) {
      throw new AssertionError("block " + number + " instead of " + height);
    }
    if (block.equals(BAD)) {
      return Optional.of("it is bad");
    }
    height++;
    oldBlocks += isOld ? 1 : 0;
    return Optional.empty();
  }

  @Override
  public boolean isHeaderOfNext(long number, Bytes header) {
    return number == height && header.equals(GOOD);
  }

  @Override
  public void ended(Orderer orderer, DeliveryEnd cause, String detail, boolean isNew) {
    newCauses += isNew ? 1 : 0;
  }

  @Override
  public void gaveUp() {
    gaveUp = true;
  }

  @Override
  public void start(OrdererListener listener) {}

  @Override
  public void deliver(long delivery, Orderer orderer, DeliverRequest request) {
    Duration at = Duration.ofNanos(time.now().elapsedNanos()).minus(begin);
    Request sent =
        new Request(
            delivery, orderer.endpoint().host(), ((DeliverRequest.Range) request).first(), at);
    if (request.content() == Content.HEADERS) {
      headerRequests.add(sent);
    } else {
      requests.add(sent);
      permitted = 0;
    }
  }

  @Override
  public void request(long delivery, int blocks) {
    permitted += blocks;
  }

  @Override
  public void cancel(long delivery) {
    cancelled.add(delivery);
  }

  @Override
  public void close() {}
}
