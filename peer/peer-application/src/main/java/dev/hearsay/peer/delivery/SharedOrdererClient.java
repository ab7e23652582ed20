// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.delivery;

import dev.hearsay.application.base.Closer;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.config.OrderingService.Orderer;
import dev.hearsay.domain.event.DeliveryEnd;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.OrdererClient;
import dev.hearsay.domain.port.OrdererClient.DeliverRequest;
import dev.hearsay.domain.port.OrdererListener;
import dev.hearsay.domain.port.TlsFailure;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Lets several components use a node's one {@link OrdererClient}. Each component gets a view with
 * its own listener and its own delivery numbers. Thread-safe.
 */
@InternalApi
public final class SharedOrdererClient implements AutoCloseable {

  private final OrdererClient client;
  private final AtomicLong lastNumber = new AtomicLong();

  /** The deliveries in progress, keyed by the number under which the client knows them. */
  private final Map<Long, Route> routes = new ConcurrentHashMap<>();

  private record Route(View view, long delivery) {}

  /**
   * Starts a client.
   *
   * @param client a client that has not been started; closed with this object
   */
  public SharedOrdererClient(OrdererClient client) {
    this.client = client;
    client.start(new Router());
  }

  /** Returns a new view. Closing the view cancels only its own deliveries. */
  public OrdererClient newView() {
    return new View();
  }

  @Override
  public void close() {
    client.close();
  }

  private final class Router implements OrdererListener {
    @Override
    public void received(long number, Bytes block) {
      Route route = routes.get(number);
      if (route != null) {
        route.view().report(listener -> listener.received(route.delivery(), block));
      }
    }

    @Override
    public void receiving(long number, int bytes) {
      Route route = routes.get(number);
      if (route != null) {
        route.view().report(listener -> listener.receiving(route.delivery(), bytes));
      }
    }

    @Override
    public void probed(long number, ProbeResult finding) {
      Route route = routes.get(number);
      if (route != null) {
        route.view().report(listener -> listener.probed(route.delivery(), finding));
      }
    }

    @Override
    public void tlsFailed(long number, TlsFailure cause) {
      Route route = routes.get(number);
      if (route != null) {
        route.view().report(listener -> listener.tlsFailed(route.delivery(), cause));
      }
    }

    @Override
    public void ended(long number, DeliveryEnd cause, String detail) {
      Route route = routes.remove(number);
      if (route != null) {
        route.view().numbers.remove(route.delivery());
        route.view().report(listener -> listener.ended(route.delivery(), cause, detail));
      }
    }
  }

  private final class View implements OrdererClient {
    /** The client's numbers for this view's deliveries. */
    private final Map<Long, Long> numbers = new ConcurrentHashMap<>();

    private volatile @Nullable OrdererListener listener;

    @Override
    public void start(OrdererListener events) {
      listener = events;
    }

    void report(Consumer<OrdererListener> event) {
      Optional.ofNullable(listener).ifPresent(event);
    }

    @Override
    public void deliver(long delivery, Orderer orderer, DeliverRequest request) {
      client.deliver(register(delivery), orderer, request);
    }

    private long register(long delivery) {
      long number = lastNumber.incrementAndGet();
      numbers.put(delivery, number);
      routes.put(number, new Route(this, delivery));
      return number;
    }

    @Override
    public void request(long delivery, int blocks) {
      Optional.ofNullable(numbers.get(delivery))
          .ifPresent(number -> client.request(number, blocks));
    }

    @Override
    public void cancel(long delivery) {
      Long number = numbers.remove(delivery);
      if (number != null) {
        routes.remove(number);
        client.cancel(number);
      }
    }

    @Override
    public void close() {
      listener = null;
      Closer deliveries = new Closer();
      numbers.keySet().forEach(delivery -> deliveries.register(() -> cancel(delivery)));
      deliveries.close();
    }
  }
}
