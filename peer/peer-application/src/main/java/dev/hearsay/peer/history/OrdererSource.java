// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.history;

import dev.hearsay.application.eventloop.LoopScope;
import dev.hearsay.application.fetch.Batch;
import dev.hearsay.application.fetch.BatchResult;
import dev.hearsay.application.fetch.BatchResult.Outcome;
import dev.hearsay.application.fetch.BatchSize;
import dev.hearsay.application.fetch.BlockSource;
import dev.hearsay.application.fetch.FetchTarget;
import dev.hearsay.domain.config.OrderingService;
import dev.hearsay.domain.config.OrderingService.Orderer;
import dev.hearsay.domain.event.DeliveryEnd;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Content.Payload;
import dev.hearsay.domain.peer.delivery.OrdererSelector;
import dev.hearsay.domain.port.OrdererClient;
import dev.hearsay.domain.port.OrdererClient.DeliverRequest;
import dev.hearsay.domain.port.OrdererListener;
import dev.hearsay.domain.port.TlsFailure;
import dev.hearsay.domain.time.Now;
import dev.hearsay.domain.time.Progress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Fetches batches from orderers. Each batch is a delivery of its own, because an orderer sends
 * blocks only in ascending order. Batches are large, because each one costs a round trip.
 *
 * <p>The next block may have any size, so the client may report only one block at a time. The
 * transport's receive window keeps the link busy in the meantime.
 */
final class OrdererSource implements BlockSource {

  /** The size limit of a batch. It leaves room for blocks that are larger than expected. */
  private static final long MAX_BYTES = Batch.MAX_BYTES / 2;

  private static final int MAX_DOUBLINGS = 5;

  private final HistoryPorts ports;
  private final LoopScope loop;
  private final Supplier<OrderingService> orderers;
  private final OrdererSelector selector;
  private final BatchSize size;
  private @Nullable OrdererClient client;
  private @Nullable Fetch current;
  private long lastDelivery;

  /**
   * The number of consecutive timeouts. A client may not report the progress of a large block. Each
   * timeout therefore extends the next one, or such a block would never arrive. See {@code
   * BackfillTest}.
   */
  private int timeouts;

  OrdererSource(HistoryPorts ports, Supplier<OrderingService> orderers) {
    this.ports = ports;
    this.loop = ports.loop();
    this.orderers = orderers;
    this.size = new BatchSize(MAX_BYTES, ports.forFetching());
    this.selector = new OrdererSelector(ports.delivery().timeouts(), ports.loop().randomness());
  }

  @Override
  public boolean fetch(FetchTarget target, Runnable onSilence, Consumer<BatchResult> done) {
    List<Orderer> listed = orderers.get().orderers();
    if (listed.isEmpty()) {
      return false; // The selector keeps its backoff until the orderers are used again.
    }
    selector.replace(listed);
    Optional<Orderer> chosen = selector.next(ports.now());
    chosen.ifPresent(orderer -> new Fetch(orderer, target, onSilence, done).start());
    return chosen.isPresent();
  }

  static String nameOf(Orderer orderer) {
    return "orderer " + orderer.endpoint();
  }

  private OrdererClient client() {
    if (client == null) {
      client = ports.orderers().get();
      ports.loop().onClose(client::close);
      client.start(new Events());
    }
    return client;
  }

  /** Runs an action after a delay, unless the delivery has finished by then. */
  private void during(long delivery, Duration delay, Consumer<Fetch> action) {
    loop.after(
        delay,
        () -> {
          if (current != null && current.delivery == delivery) {
            action.accept(current);
          }
        });
  }

  /** Moves the client's events to the loop. */
  private final class Events implements OrdererListener {
    @Override
    public void received(long delivery, Bytes block) {
      during(delivery, Duration.ZERO, fetch -> fetch.receive(block));
    }

    @Override
    public void receiving(long delivery, int bytes) {
      during(delivery, Duration.ZERO, fetch -> fetch.advance(bytes));
    }

    @Override
    public void ended(long delivery, DeliveryEnd cause, String detail) {
      during(delivery, Duration.ZERO, fetch -> fetch.finish(cause, detail));
    }

    @Override
    public void tlsFailed(long delivery, TlsFailure cause) {}

    @Override
    public void probed(long delivery, ProbeResult finding) {}
  }

  /** The delivery of one batch. */
  private final class Fetch {
    private final long delivery = ++lastDelivery;
    private final Progress progress = new Progress();
    private final Orderer orderer;
    private final FetchTarget target;
    private final Batch batch;
    private final Runnable onSilence;
    private final Consumer<BatchResult> done;

    /** The number of the next block that the orderer will send. */
    private long next;

    /** The time of the request, or of the latest progress since then. */
    private long activeNanos = ports.now().elapsedNanos();

    Fetch(Orderer orderer, FetchTarget target, Runnable onSilence, Consumer<BatchResult> done) {
      this.orderer = orderer;
      this.target = target;
      this.batch = size.reserve(target, Long.MAX_VALUE, nameOf(orderer));
      this.onSilence = onSilence;
      this.done = done;
      this.next = batch.range().from();
    }

    void start() {
      current = this;
      DeliverRequest request =
          new DeliverRequest.Range(
              ports.gossip().channel(), next, batch.range().to() - 1, OrdererClient.Content.BLOCKS);
      client().deliver(delivery, orderer, request);
      client().request(delivery, 1);
      during(delivery, RECHECK, Fetch::check);
    }

    private void check() {
      Now now = ports.now();
      Duration timeout = ports.delivery().timeouts().lagTimeout().multipliedBy(1L << timeouts);
      if (!progress.isArriving(now)) {
        if (now.hasPassed(timeout.plus(size.timeFor(1)), activeNanos)) {
          timeouts = Math.min(timeouts + 1, MAX_DOUBLINGS);
          finish(DeliveryEnd.LAGGING, "it does not respond");
        } else if (now.hasPassed(SILENCE, activeNanos)) {
          onSilence.run();
        }
      }
      during(delivery, RECHECK, Fetch::check);
    }

    void advance(int bytes) {
      progress.advance(bytes, ports.now());
      if (progress.isArriving(ports.now())) {
        activeNanos = ports.now().elapsedNanos();
        target.arriving();
      }
    }

    void receive(Bytes block) {
      progress.complete(ports.now());
      activeNanos = ports.now().elapsedNanos();
      timeouts = 0;
      batch.add(List.of(new Payload(next++, block, List.of())));
      if (next == batch.range().to() || batch.isOver()) {
        finish(DeliveryEnd.SUCCESS, "it did not send the blocks");
      } else {
        client().request(delivery, 1);
      }
    }

    void finish(DeliveryEnd cause, String detail) {
      current = null;
      client().cancel(delivery);
      size.release();
      size.learn(batch);
      if (batch.isUseful()) {
        selector.served(orderer);
      } else {
        selector.failed(
            orderer, batch.isRejected() ? DeliveryEnd.INVALID_BLOCK : cause, ports.now());
      }
      Outcome failure =
          switch (cause) {
            case NOT_FOUND, SUCCESS -> Outcome.LACKING;
            case LAGGING -> Outcome.SILENT;
            default -> Outcome.UNAVAILABLE;
          };
      done.accept(batch.finish(failure, detail));
    }
  }
}
