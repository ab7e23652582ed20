// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.memory;

import dev.hearsay.domain.config.OrderingService.Orderer;
import dev.hearsay.domain.event.DeliveryEnd;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.OrdererClient;
import dev.hearsay.domain.port.OrdererListener;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One node's client for {@link MemoryOrderers}. */
final class MemoryOrdererClient implements OrdererClient {

  /** How much an orderer sends ahead of the requests, like the window of a real transport. */
  private static final int WINDOW_BYTES = 256 * 1_024;

  private final MemoryOrderers service;
  private final Map<Long, Served> deliveries = new LinkedHashMap<>();
  private @Nullable OrdererListener listener;

  /** A delivery in progress. */
  private static final class Served {
    private final long number;
    private final MemoryOrderer orderer;
    private final ChannelId channel;
    private final Content content;
    private final boolean isNewestOnly;

    /** The callbacks in flight, in order. */
    private final Queue<Consumer<OrdererListener>> reports = new ArrayDeque<>();

    /** The blocks that have arrived but have not been requested yet. */
    private final Queue<Bytes> arrived = new ArrayDeque<>();

    private long unreportedBytes;
    private long next;
    private long end = Long.MAX_VALUE;
    private long permitted;

    Served(long number, MemoryOrderer orderer, DeliverRequest request) {
      this.number = number;
      this.orderer = orderer;
      this.channel = request.channel();
      this.content = request.content();
      this.isNewestOnly = request instanceof DeliverRequest.NewestHeader;
      if (request instanceof DeliverRequest.Range range) {
        next = range.first();
      } else {
        end = orderer.height(channel);
        next = Math.max(0, end - 1);
      }
    }
  }

  MemoryOrdererClient(MemoryOrderers service) {
    this.service = service;
  }

  @Override
  public void start(OrdererListener reports) {
    service.exclusively(() -> {
      listener = reports;
      service.join(this);
    });
  }

  @Override
  public void deliver(long delivery, Orderer orderer, DeliverRequest request) {
    service.exclusively(() -> {
      Optional<MemoryOrderer> found = service.find(orderer.endpoint());
      if (found.isPresent()) {
        found.get().countRequest();
        Served served = new Served(delivery, found.get(), request);
        deliveries.put(delivery, served);
        service.later(() -> answer(served));
      } else {
        service.later(() -> report(to -> to.ended(delivery, DeliveryEnd.UNREACHABLE, "no host")));
      }
    });
  }

  private void answer(Served served) {
    int height = served.orderer.height(served.channel);
    boolean hasFault = served.orderer.fault().isPresent();
    if (!hasFault && (height == 0 || served.next > height)) {
      end(served, DeliveryEnd.NOT_FOUND);
    }
    send(served);
  }

  @Override
  public void request(long delivery, int blocks) {
    service.exclusively(() -> {
      Served served = deliveries.get(delivery);
      if (served != null) {
        served.permitted += blocks;
        report(to -> release(served, to));
      }
    });
  }

  void sendPending() {
    List.copyOf(deliveries.values()).forEach(this::send);
  }

  private void send(Served served) {
    served.orderer.fault().ifPresent(cause -> end(served, cause));
    while (deliveries.containsKey(served.number)
        && served.unreportedBytes < WINDOW_BYTES
        && served.next < Math.min(served.end, served.orderer.height(served.channel))) {
      Bytes block = served.orderer.block(served.channel, (int) served.next, served.content);
      served.unreportedBytes += block.length();
      served.next++;
      report(
          served,
          to -> {
            served.arrived.add(block);
            release(served, to);
          });
    }
  }

  private void release(Served served, OrdererListener to) {
    boolean wasFull = served.unreportedBytes >= WINDOW_BYTES;
    while (served.permitted > 0 && !served.arrived.isEmpty()) {
      Bytes block = served.arrived.remove();
      served.permitted--;
      served.unreportedBytes -= block.length();
      to.received(served.number, block);
      if (served.isNewestOnly) {
        end(served, DeliveryEnd.SUCCESS);
      }
    }
    if (wasFull && served.unreportedBytes < WINDOW_BYTES) {
      service.later(() -> send(served));
    }
  }

  /** Queues a callback, so that a delivery's callbacks arrive in order regardless of latency. */
  private void report(Served served, Consumer<OrdererListener> report) {
    served.reports.add(report);
    service.later(() -> Optional.ofNullable(served.reports.poll()).ifPresent(this::report));
  }

  private void end(Served served, DeliveryEnd cause) {
    if (deliveries.remove(served.number, served)) {
      String detail = "the orderer answered " + cause;
      report(served, to -> to.ended(served.number, cause, detail));
    }
  }

  private void report(Consumer<OrdererListener> call) {
    if (listener != null) {
      call.accept(listener);
    }
  }

  @Override
  public void cancel(long delivery) {
    service.exclusively(() -> {
      Served served = deliveries.remove(delivery);
      if (served != null) {
        served.permitted = 0;
        served.reports.clear();
      }
    });
  }

  @Override
  public void close() {
    service.exclusively(() -> {
      listener = null;
      deliveries.clear();
      service.leave(this);
    });
  }
}
