// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.commit;

import dev.hearsay.domain.config.OrderingService.Orderer;
import dev.hearsay.domain.delivery.DeliverySettings;
import dev.hearsay.domain.delivery.SilentConnections;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.port.DeliveryEnd;
import dev.hearsay.domain.port.OrdererClient;
import dev.hearsay.domain.port.OrdererClient.DeliverRequest;
import dev.hearsay.domain.port.OrdererListener;
import dev.hearsay.testkit.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Gives an orderer client's deliveries the connections that the gRPC client would give them.
 * Deliveries of headers share one connection per orderer, which stays open once it has carried an
 * awaited header, and every other delivery has its own. Like the gRPC client, this one relies on
 * {@link SilentConnections} to replace silent connections.
 */
final class SimulatedConnections implements OrdererClient {
  private static final Duration ROUND_TRIP = Duration.ofMillis(10);
  private static final Duration CONNECT_TIMEOUT = DeliverySettings.defaults().connectTimeout();

  private final Simulation simulation;
  private final OrdererClient client;
  private final Predicate<Endpoint> isReachable;

  /** How often the firewall in front of the orderers has forgotten its connections. */
  private final IntSupplier firewallResets;

  private final SilentConnections silence = new SilentConnections(CONNECT_TIMEOUT);

  /** The oldest connection comes first. */
  private final List<Connection> open = new ArrayList<>();

  private final Map<Long, Connection> deliveries = new TreeMap<>();

  /** The deliveries that ask for the newest block. */
  private final Set<Long> questions = new HashSet<>();

  private @Nullable OrdererListener listener;
  private boolean isCheckPlanned;

  SimulatedConnections(
      Simulation simulation,
      OrdererClient client,
      Predicate<Endpoint> isReachable,
      IntSupplier firewallResets) {
    this.firewallResets = firewallResets;
    this.simulation = simulation;
    this.client = client;
    this.isReachable = isReachable;
  }

  @Override
  public void start(OrdererListener target) {
    listener = target;
    client.start(
        new OrdererListener() {
          @Override
          public void received(long delivery, Bytes block) {
            if (arrives(delivery)) {
              Objects.requireNonNull(deliveries.get(delivery)).outlastsDeliveries |=
                  !questions.contains(delivery);
              target.received(delivery, block);
            }
          }

          @Override
          public void ended(long delivery, DeliveryEnd cause, String detail) {
            if (arrives(delivery)) {
              release(
                  delivery,
                  cause == DeliveryEnd.UNREACHABLE || cause == DeliveryEnd.CONNECTION_LOST);
              target.ended(delivery, cause, detail);
            }
          }
        });
  }

  private boolean arrives(long delivery) {
    Connection connection = deliveries.get(delivery);
    return connection != null && connection.hears();
  }

  @Override
  public void deliver(long delivery, Orderer orderer, DeliverRequest request) {
    boolean isShared = request.content() == Content.HEADERS;
    Connection connection =
        open.stream()
            .filter(each -> isShared && each.isShared && each.orderer.equals(orderer.endpoint()))
            .findFirst()
            .orElseGet(() -> new Connection(orderer.endpoint(), isShared));
    connection.usedNanos = now();
    deliveries.put(delivery, connection);
    if (request.asksForNewest()) {
      questions.add(delivery);
    }
    client.deliver(delivery, orderer, request);
    check();
  }

  @Override
  public void request(long delivery, int blocks) {
    client.request(delivery, blocks);
  }

  @Override
  public void cancel(long delivery) {
    release(delivery, /* isBroken= */ false);
    client.cancel(delivery);
  }

  private void release(long delivery, boolean isBroken) {
    Connection connection = deliveries.remove(delivery);
    questions.remove(delivery);
    if (connection != null && (isBroken || !connection.staysOpen())) {
      open.remove(connection);
    }
  }

  @Override
  public void close() {
    deliveries.clear();
    open.clear();
    client.close();
  }

  private void check() {
    silence.check(open.stream().filter(deliveries::containsValue).toList(), now());
    if (!isCheckPlanned && !deliveries.isEmpty()) {
      isCheckPlanned = true;
      simulation.plan(
          SilentConnections.INTERVAL,
          () -> {
            isCheckPlanned = false;
            check();
          });
    }
  }

  private long now() {
    return simulation.elapsed().toNanos();
  }

  private final class Connection implements SilentConnections.Connection {
    private final Endpoint orderer;
    private final boolean isShared;
    private long heardNanos = now();
    private long usedNanos;
    private boolean outlastsDeliveries;
    private final int earlierResets = firewallResets.getAsInt();

    Connection(Endpoint orderer, boolean isShared) {
      this.orderer = orderer;
      this.isShared = isShared;
      open.add(this);
    }

    boolean staysOpen() {
      return isShared && (outlastsDeliveries || deliveries.containsValue(this));
    }

    /** Receives bytes from the orderer, and returns whether they have arrived. */
    boolean hears() {
      boolean isSilent = firewallResets.getAsInt() != earlierResets;
      heardNanos = isSilent ? heardNanos : now();
      return !isSilent;
    }

    @Override
    public Endpoint orderer() {
      return orderer;
    }

    @Override
    public long heardNanos() {
      return heardNanos;
    }

    @Override
    public long usedNanos() {
      return usedNanos;
    }

    @Override
    public void probe() {
      simulation.plan(ROUND_TRIP, this::hears);
    }

    @Override
    public void tryNewConnection(Consumer<Boolean> result) {
      boolean opens = isReachable.test(orderer);
      simulation.plan(
          opens ? ROUND_TRIP.multipliedBy(3) : CONNECT_TIMEOUT, () -> result.accept(opens));
    }

    @Override
    public void drop() {
      open.remove(this);
      for (long delivery : List.copyOf(deliveries.keySet())) {
        if (deliveries.remove(delivery, this)) {
          questions.remove(delivery);
          client.cancel(delivery);
          Objects.requireNonNull(listener)
              .ended(delivery, DeliveryEnd.CONNECTION_LOST, "the connection went silent");
        }
      }
    }
  }
}
