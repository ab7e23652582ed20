// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.memory;

import dev.hearsay.domain.config.OrderingService.Orderer;
import dev.hearsay.domain.event.DeliveryEnd;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.port.OrdererClient.Content;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** One of the {@link MemoryOrderers}. It behaves correctly until a fault is injected. */
public final class MemoryOrderer {

  private final MemoryOrderers service;
  private final Endpoint endpoint;
  private int lastHeight = Integer.MAX_VALUE;
  private @Nullable DeliveryEnd fault;
  private UnaryOperator<Bytes> change = block -> block;
  private int requests;

  MemoryOrderer(MemoryOrderers service, Endpoint endpoint) {
    this.service = service;
    this.endpoint = endpoint;
  }

  /** Returns the orderer's endpoint. */
  public Endpoint endpoint() {
    return endpoint;
  }

  /** Returns the orderer's address as it appears in a channel configuration. */
  public Orderer address() {
    return new Orderer(endpoint, List.of());
  }

  /** Fails all current and future requests with {@code cause}. */
  public void fail(DeliveryEnd cause) {
    set(() -> fault = cause);
  }

  /** Drops all connections and stops accepting new ones. */
  public void stop() {
    fail(DeliveryEnd.CONNECTION_LOST);
    fail(DeliveryEnd.UNREACHABLE);
  }

  /**
   * Stops serving blocks beyond {@code height}. Clients cannot tell whether the orderer is lagging
   * behind or withholding blocks.
   */
  public void stopAt(int height) {
    set(() -> lastHeight = height);
  }

  /** Applies {@code forgery} to every block that the orderer sends from now on. */
  public void forge(UnaryOperator<Bytes> forgery) {
    set(() -> change = forgery);
  }

  /** Clears all faults. */
  public void recover() {
    set(() -> {
      fault = null;
      lastHeight = Integer.MAX_VALUE;
      change = block -> block;
    });
  }

  private void set(Runnable changes) {
    service.exclusively(() -> {
      changes.run();
      service.sendPending();
    });
  }

  /** Returns the number of delivery requests that the orderer has received. */
  public int requests() {
    return service.exclusively(() -> requests);
  }

  // ---- used under the service's lock

  void countRequest() {
    requests++;
  }

  Optional<DeliveryEnd> fault() {
    return Optional.ofNullable(fault);
  }

  int height(ChannelId channel) {
    return Math.min(service.chain(channel).size(), lastHeight);
  }

  Bytes block(ChannelId channel, int number, Content content) {
    Bytes block = service.chain(channel).get(number);
    return change.apply(content == Content.HEADERS ? service.headerOf(block) : block);
  }
}
