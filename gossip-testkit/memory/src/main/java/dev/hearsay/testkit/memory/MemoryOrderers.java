// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.memory;

import dev.hearsay.domain.config.OrderingService;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.port.OrdererClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * An in-memory ordering service whose orderers share the same blocks and support fault injection.
 *
 * <p>Like {@link MemoryNetwork}, the service is deterministic and is also safe for nodes that run
 * on their own threads.
 */
public final class MemoryOrderers {

  private final Delivery delivery;
  private final UnaryOperator<Bytes> headerOf;
  private final ReentrantLock lock = new ReentrantLock();
  private final Map<ChannelId, List<Bytes>> chains = new LinkedHashMap<>();
  private final Map<Endpoint, MemoryOrderer> orderers = new LinkedHashMap<>();
  private final List<MemoryOrdererClient> clients = new ArrayList<>();

  /**
   * Creates a service with no orderers or channels. The service responds with whole blocks even if
   * a client requests only headers.
   */
  public MemoryOrderers(Delivery delivery) {
    this(delivery, UnaryOperator.identity());
  }

  /**
   * Creates a service with no orderers or channels.
   *
   * @param headerOf strips the transactions from a block
   */
  public MemoryOrderers(Delivery delivery, UnaryOperator<Bytes> headerOf) {
    this.delivery = delivery;
    this.headerOf = headerOf;
  }

  /** Starts an orderer that has all blocks. */
  public MemoryOrderer add(String name) {
    return exclusively(() -> {
      MemoryOrderer orderer = new MemoryOrderer(this, Endpoint.of(name, 7050));
      orderers.put(orderer.endpoint(), orderer);
      return orderer;
    });
  }

  /**
   * Returns an ordering service configuration that lists the given orderers. The consensus type is
   * Raft, in which orderers trust each other.
   */
  public OrderingService configuration(MemoryOrderer... named) {
    return new OrderingService("etcdraft", Stream.of(named).map(MemoryOrderer::address).toList());
  }

  /** Appends a block to a channel. The first block is the genesis block and creates the channel. */
  public void append(ChannelId channel, Bytes block) {
    exclusively(() -> {
      chains.computeIfAbsent(channel, created -> new ArrayList<>()).add(block);
      sendPending();
    });
  }

  /** Creates a client for one node. */
  public OrdererClient newClient() {
    return new MemoryOrdererClient(this);
  }

  // ---- used by orderers and clients

  <T> T exclusively(Supplier<T> action) {
    lock.lock();
    try {
      return action.get();
    } finally {
      lock.unlock();
    }
  }

  void exclusively(Runnable action) {
    exclusively(() -> {
      action.run();
      return action;
    });
  }

  /** Schedules {@code action} to run soon at a node or orderer, outside the current call. */
  void later(Runnable action) {
    delivery.deliver(new Transit("node", "orderer", 0, Duration.ZERO), () -> exclusively(action));
  }

  Optional<MemoryOrderer> find(Endpoint endpoint) {
    return Optional.ofNullable(orderers.get(endpoint));
  }

  Bytes headerOf(Bytes block) {
    return headerOf.apply(block);
  }

  List<Bytes> chain(ChannelId channel) {
    return chains.getOrDefault(channel, List.of());
  }

  void join(MemoryOrdererClient client) {
    clients.add(client);
  }

  void leave(MemoryOrdererClient client) {
    clients.remove(client);
  }

  /** Resumes every delivery after a state change. */
  void sendPending() {
    List.copyOf(clients).forEach(MemoryOrdererClient::sendPending);
  }
}
