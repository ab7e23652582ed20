// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.delivery;

import dev.hearsay.application.ledger.RefusedBlockException;
import dev.hearsay.application.loop.SecureRandomness;
import dev.hearsay.application.loop.SystemScheduler;
import dev.hearsay.application.loop.SystemTime;
import dev.hearsay.domain.config.OrderingService;
import dev.hearsay.domain.config.OrderingService.Orderer;
import dev.hearsay.domain.delivery.BlockStream;
import dev.hearsay.domain.delivery.DeliveryOwner;
import dev.hearsay.domain.delivery.DeliveryPorts;
import dev.hearsay.domain.delivery.DeliverySettings;
import dev.hearsay.domain.delivery.DeliveryView;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.port.DeliveryEnd;
import dev.hearsay.domain.port.OrdererClient;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the {@link BlockStream} of one channel on a virtual thread until the stream is stopped, the
 * stream gives up, or the ledger fails. An {@link Error} on that thread causes the ledger to fail.
 */
final class ChannelDelivery {

  private static final Logger LOG = LoggerFactory.getLogger(OrdererDelivery.class);

  /** The maximum number of events to handle before making their blocks durable. */
  private static final int MAX_GROUP = 64;

  private static final int KEY_BITS = 32;
  private static final Duration LAST_BLOCK_TIMEOUT = Duration.ofSeconds(10);

  private final long key;
  private final BlockHandler handler;
  private final Supplier<OrderingService> orderers;
  private final @Nullable Runnable gaveUp;
  private final DeliveryLog log;
  private final Supplier<Now> clock = new SystemTime();

  /**
   * The pending events. In practice, the size of the queue is limited by the number of blocks that
   * were requested from the orderer.
   */
  private final BlockingQueue<Event> events = new LinkedBlockingQueue<>();

  private long lastDelivery;
  private volatile DeliveryView view;
  private volatile boolean stopping;
  private volatile boolean isDone;
  private volatile @Nullable Thread thread;

  /** An event for the stream to handle. */
  @FunctionalInterface
  private interface Event {
    void apply(BlockStream stream, Now now);
  }

  /**
   * Creates a delivery without starting it.
   *
   * @param key the prefix for the ID of each delivery request that this object sends to an orderer
   * @param gaveUp called if the delivery stops on its own; null for a static leader
   */
  ChannelDelivery(
      int key,
      BlockHandler handler,
      Supplier<OrderingService> orderers,
      @Nullable Runnable gaveUp) {
    this.key = key;
    this.handler = handler;
    this.orderers = orderers;
    this.gaveUp = gaveUp;
    this.log = new DeliveryLog(handler.channel(), handler.metrics());
    this.view = new DeliveryView(handler.channel(), Endpoint.NONE, Instant.now(), 0, Map.of(), "");
  }

  ChannelId channel() {
    return handler.channel();
  }

  /** Returns the current delivery status. Thread-safe. */
  DeliveryView view() {
    return view;
  }

  /** Returns whether this object requested the delivery with the given ID. */
  boolean hasRequested(long delivery) {
    return delivery >>> KEY_BITS == key;
  }

  /**
   * Starts fetching blocks.
   *
   * @param onEnd called when this delivery has finished adding blocks to the ledger
   */
  void start(
      DeliverySettings settings, OrdererClient client, SystemScheduler scheduler, Runnable onEnd) {
    DeliveryPorts ports =
        new DeliveryPorts(
            client,
            () -> key << KEY_BITS | ++lastDelivery,
            scheduler.into(
                timer -> events.add((stream, now) -> stream.wake(timer, now)), handler::abort),
            new SecureRandomness());
    Thread started =
        Thread.ofVirtual()
            .name("hearsay-delivery-" + channel())
            .unstarted(() -> {
              try {
                run(settings, ports);
              } catch (Error fatal) {
                handler.abort(fatal);
              }
              onEnd.run();
              if (!stopping && gaveUp != null) {
                gaveUp.run();
              }
            });
    thread = started;
    started.start();
  }

  private void run(DeliverySettings settings, DeliveryPorts ports) {
    BlockStream stream =
        new BlockStream(channel(), settings, gaveUp == null, new Owner(), ports, clock.get());
    try {
      while (!stopping && !isDone) {
        handle(events.take(), stream);
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    } catch (RefusedBlockException refused) {
      // The ledger has already reported why it stopped.
    } catch (RuntimeException failure) {
      LOG.error("channel '{}': stopped fetching blocks", channel(), failure);
    } finally {
      stream.stop();
      log.report(stream.view());
    }
  }

  /**
   * Handles a batch of events, so that blocks that arrived together share the cost of being made
   * durable.
   */
  private void handle(Event first, BlockStream stream) {
    Event next = first;
    for (int handled = 1; next != null && !stopping; handled++) {
      next.apply(stream, clock.get());
      next = handled < MAX_GROUP ? events.poll() : null;
    }
    handler.force();
    stream.stored(clock.get());
    view = stream.view();
    log.report(view);
  }

  /** Queues a block that has arrived. Never blocks. */
  void received(long delivery, Bytes block) {
    Now arrival = clock.get();
    events.add((stream, now) -> stream.received(delivery, block, arrival, now));
  }

  /** Queues the notification that a delivery has ended. Never blocks. */
  void ended(long delivery, DeliveryEnd cause, String detail) {
    events.add((stream, now) -> {
      LOG.debug("channel '{}': a connection to an orderer closed: {}", channel(), detail);
      stream.ended(delivery, cause, detail, now);
    });
  }

  /** Stops this delivery and waits, with a timeout, until the ledger has stored the last block. */
  void stop() {
    stopping = true;
    handler.close();
    events.add((stream, now) -> {});
    Thread running = thread;
    if (running == null || running.equals(Thread.currentThread())) {
      return;
    }
    try {
      if (!running.join(LAST_BLOCK_TIMEOUT)) {
        LOG.error(
            "channel '{}': timed out waiting for the ledger to store its last block", channel());
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** The stream's view of the ledger. */
  private final class Owner implements DeliveryOwner {
    @Override
    public long height() {
      return handler.height();
    }

    @Override
    public OrderingService orderers() {
      OrderingService newest = orderers.get();
      log.read(newest);
      return newest;
    }

    @Override
    public long statedHeight() {
      return handler.advertisedHeight();
    }

    @Override
    public Optional<String> add(long number, Bytes block, boolean isOld) {
      return handler.add(number, block, isOld);
    }

    @Override
    public boolean isHeaderOfNext(long number, Bytes header) {
      return handler.isHeaderOfNext(number, header);
    }

    @Override
    public void ended(Orderer orderer, DeliveryEnd cause, String detail, boolean isNew) {
      log.ended(orderer, cause, detail, isNew);
    }

    @Override
    public void gaveUp() {
      LOG.warn(
          "channel '{}': no orderer is reachable, so another peer may take over as leader",
          channel());
      isDone = true;
    }
  }
}
