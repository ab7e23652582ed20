// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.delivery;

import dev.hearsay.application.eventloop.LoopScope;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.event.DeliveryEnd;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.peer.delivery.DeliveryPorts;
import dev.hearsay.domain.peer.delivery.DeliveryTimer;
import dev.hearsay.domain.peer.delivery.OrdererSelector;
import dev.hearsay.domain.peer.delivery.OrdererWatch;
import dev.hearsay.domain.port.OrdererClient;
import dev.hearsay.domain.port.OrdererListener;
import dev.hearsay.domain.port.TlsFailure;
import java.util.function.Function;

/** Connects an {@link OrdererWatch} to an orderer client and to the loop that runs the watch. */
@InternalApi
public final class OrdererWatches implements OrdererListener {
  private final LoopScope scope;
  private final OrdererWatch watch;
  private long lastDelivery;

  private OrdererWatches(
      OrdererClient client,
      OrdererSelector selector,
      LoopScope scope,
      Function<DeliveryPorts, OrdererWatch> factory) {
    this.scope = scope;
    DeliveryPorts ports =
        new DeliveryPorts(client, () -> ++lastDelivery, scope.timers(this::wake), selector);
    this.watch = factory.apply(ports);
  }

  /**
   * Returns a watch that is confined to {@code scope}.
   *
   * @param client a client that has not been started; closed with the scope
   */
  public static OrdererWatch connect(
      ChannelId channel,
      OrdererClient client,
      OrdererSelector selector,
      LoopScope scope,
      OrdererWatch.Listener listener) {
    return connect(client, selector, scope, ports -> new OrdererWatch(channel, ports, listener));
  }

  /** Connects the watch that {@code factory} creates, and confines it to {@code scope}. */
  public static OrdererWatch connect(
      OrdererClient client,
      OrdererSelector selector,
      LoopScope scope,
      Function<DeliveryPorts, OrdererWatch> factory) {
    OrdererWatches events = new OrdererWatches(client, selector, scope, factory);
    scope.onClose(client::close);
    client.start(events);
    return events.watch;
  }

  private void wake(DeliveryTimer timer) {
    watch.wake(timer, scope.now());
  }

  @Override
  public void received(long delivery, Bytes header) {
    scope.execute(() -> watch.received(delivery, header, scope.now()));
  }

  @Override
  public void receiving(long delivery, int bytes) {
    scope.execute(() -> watch.receiving(delivery, bytes, scope.now()));
  }

  @Override
  public void ended(long delivery, DeliveryEnd cause, String detail) {
    scope.execute(() -> watch.ended(delivery, cause, scope.now()));
  }

  @Override
  public void tlsFailed(long delivery, TlsFailure cause) {}

  @Override
  public void probed(long delivery, ProbeResult finding) {}
}
