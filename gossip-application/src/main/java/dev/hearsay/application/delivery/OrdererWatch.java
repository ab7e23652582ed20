// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.delivery;

import dev.hearsay.application.ledger.ChannelGossip;
import dev.hearsay.application.loop.LoopScope;
import dev.hearsay.domain.config.OrderingService.Orderer;
import dev.hearsay.domain.delivery.OrdererSelector;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.DeliveryEnd;
import dev.hearsay.domain.port.Metric;
import dev.hearsay.domain.port.OrdererClient;
import dev.hearsay.domain.port.OrdererClient.DeliverRequest;
import dev.hearsay.domain.port.OrdererListener;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Waits at one orderer at a time until a block exists, and lasts no longer than its scope.
 *
 * <p>The watch requests only the block's header. Fabric 2.5 sends the whole block anyway, so the
 * first bytes end the watch. They are not verified: a false answer only starts a delivery, which
 * verifies its blocks. Failures are not logged, because a follower may have no route to the
 * orderers.
 */
final class OrdererWatch implements OrdererListener {

  /** The component that waits for the block. */
  @FunctionalInterface
  interface Listener {

    /**
     * Called when the block exists.
     *
     * @param waited how long the orderer took to answer
     * @param followsOutage whether all orderers had failed before this request
     */
    void exists(Duration waited, boolean followsOutage);
  }

  private final ChannelGossip gossip;
  private final LoopScope scope;
  private final Listener listener;
  private final OrdererClient client;
  private final OrdererSelector selector;
  private final DeliverRequest request;

  private @Nullable Orderer asked;
  private long delivery;
  private long askedNanos;
  private boolean followsOutage;

  OrdererWatch(
      ChannelDelivery.Source source,
      ChannelGossip gossip,
      long number,
      LoopScope scope,
      Listener listener) {
    this.gossip = gossip;
    this.scope = scope;
    this.listener = listener;
    this.client = source.clients().get();
    this.selector = new OrdererSelector(source.settings(), scope.randomness());
    this.request = new DeliverRequest(gossip.channel(), number, OrdererClient.Content.HEADERS);
  }

  void start(List<Orderer> orderers) {
    scope.onClose(client::close);
    scope.onClose(() -> reportConnected(false));
    client.start(this);
    selector.replace(orderers);
    askNext();
  }

  private void askNext() {
    selector
        .next(scope.now())
        .ifPresentOrElse(
            this::ask,
            () ->
                selector
                    .shortestPause(scope.now())
                    .ifPresent(pause -> scope.after(pause, this::askNext)));
  }

  private void ask(Orderer orderer) {
    asked = orderer;
    askedNanos = scope.now().elapsedNanos();
    followsOutage = selector.haveAllFailed();
    long number = delivery;
    client.deliver(number, orderer, request);
    client.request(number, 1);
    scope.after(
        selector.untilReached(),
        () -> {
          if (delivery == number) {
            selector.served(orderer);
            reportConnected(true);
          }
        });
  }

  private void reportConnected(boolean isConnected) {
    Metric.WATCHING_ORDERER.report(gossip.metrics(), gossip.channel(), isConnected ? 1 : 0);
  }

  @Override
  public void received(long number, Bytes header) {
    receiving(number, header.length());
  }

  @Override
  public void receiving(long number, int bytes) {
    scope.execute(() -> {
      scope.close();
      listener.exists(scope.now().since(askedNanos), followsOutage);
    });
  }

  @Override
  public void ended(long number, DeliveryEnd cause, String detail) {
    scope.execute(() -> {
      delivery++;
      reportConnected(false);
      // Proxies close idle connections, which is not a failure of the orderer.
      if (cause != DeliveryEnd.CONNECTION_LOST
          || !scope.now().hasPassed(selector.untilReached(), askedNanos)) {
        selector.failed(Objects.requireNonNull(asked), cause, scope.now());
      }
      askNext();
    });
  }
}
