// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.commit;

import dev.hearsay.domain.config.OrderingService.Orderer;
import dev.hearsay.domain.event.DeliveryEnd;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.peer.delivery.DeliverySettings;
import dev.hearsay.domain.peer.delivery.SilentConnections;
import dev.hearsay.domain.port.OrdererClient;
import dev.hearsay.domain.port.OrdererClient.DeliverRequest;
import dev.hearsay.domain.port.OrdererListener;
import dev.hearsay.domain.port.OrdererListener.ProbeResult;
import dev.hearsay.domain.port.TlsFailure;
import dev.hearsay.domain.time.Progress;
import dev.hearsay.testkit.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Gives an orderer client's deliveries the connections that the gRPC client would give them.
 * Deliveries of headers share one connection per orderer, which stays open once it has carried an
 * awaited header, and every other delivery has its own. Like the gRPC client, this one relies on
 * {@link SilentConnections} to replace silent connections.
 *
 * <p>Like TCP, a connection retransmits lost packets at intervals that double. After an outage, it
 * can therefore stay silent for as long again, although new connections work at once. Keepalive
 * ends a connection that has been silent for 80 seconds.
 */
final class SimulatedConnections implements OrdererClient {
  private static final Duration ROUND_TRIP = Duration.ofMillis(10);
  private static final Duration CONNECT_TIMEOUT = DeliverySettings.defaults().connectTimeout();
  private static final Duration FIRST_RETRANSMISSION = Duration.ofMillis(300);
  private static final Duration KEEPALIVE_INTERVAL = Duration.ofSeconds(60);
  private static final Duration KEEPALIVE_TIMEOUT = Duration.ofSeconds(20);

  private final Simulation simulation;
  private final OrdererClient client;
  private final SimulatedOrderers orderers;
  private final OrderedChain chain;
  private final SilentConnections silence = new SilentConnections(CONNECT_TIMEOUT);

  /** The oldest connection comes first. */
  private final List<Connection> open = new ArrayList<>();

  private final Map<Long, Delivery> deliveries = new TreeMap<>();

  private @Nullable OrdererListener listener;
  private boolean isCheckPlanned;

  SimulatedConnections(
      Simulation simulation, OrdererClient client, SimulatedOrderers orderers, OrderedChain chain) {
    this.simulation = simulation;
    this.client = client;
    this.orderers = orderers;
    this.chain = chain;
  }

  @Override
  public void start(OrdererListener target) {
    listener = target;
    client.start(
        new OrdererListener() {
          @Override
          public void received(long number, Bytes block) {
            find(number).ifPresent(delivery -> delivery.send(block));
          }

          @Override
          public void ended(long number, DeliveryEnd cause, String detail) {
            find(number).ifPresent(delivery -> delivery.sendEnd(cause, detail));
          }

          @Override
          public void receiving(long delivery, int bytes) {}

          @Override
          public void tlsFailed(long delivery, TlsFailure cause) {}

          @Override
          public void probed(long delivery, ProbeResult finding) {}
        });
  }

  private Optional<Delivery> find(long number) {
    return Optional.ofNullable(deliveries.get(number));
  }

  private OrdererListener listener() {
    return Objects.requireNonNull(listener);
  }

  @Override
  public void deliver(long number, Orderer orderer, DeliverRequest request) {
    boolean isShared = request.content() == Content.HEADERS;
    Connection connection =
        open.stream()
            .filter(each -> isShared && each.isShared && each.orderer.equals(orderer.endpoint()))
            .findFirst()
            .orElseGet(() -> new Connection(orderer.endpoint(), isShared));
    connection.usedNanos = now();
    Delivery delivery = new Delivery(number, request, connection);
    deliveries.put(number, delivery);
    if (orderers.isLosingPackets()) {
      connection.transmit(() -> delivery.isConnected = true);
    } else {
      delivery.isConnected = true;
    }
    simulation.plan(CONNECT_TIMEOUT, delivery::timeOut);
    if (!isShared) {
      simulation.plan(
          ROUND_TRIP, () -> delivery.onArrival(() -> delivery.report(ProbeResult.ANSWERED)));
    }
    client.deliver(number, orderer, request);
    check();
  }

  @Override
  public void request(long number, int blocks) {
    client.request(number, blocks);
  }

  @Override
  public void cancel(long number) {
    find(number).ifPresent(delivery -> delivery.release(/* isBroken= */ false));
    client.cancel(number);
  }

  @Override
  public void close() {
    deliveries.clear();
    open.clear();
    client.close();
  }

  private void check() {
    silence.check(open.stream().filter(each -> !each.deliveries().isEmpty()).toList(), now());
    if (!isCheckPlanned && !deliveries.isEmpty()) {
      isCheckPlanned = true;
      simulation.plan(
          SilentConnections.INTERVAL,
          () -> {
            isCheckPlanned = false;
            List.copyOf(open).forEach(Connection::keepAlive);
            check();
          });
    }
  }

  private long now() {
    return simulation.elapsed().toNanos();
  }

  private final class Delivery {
    private final long number;
    private final DeliverRequest request;
    private final Connection connection;

    /** The number of blocks that are on their way. */
    private int transfers;

    private long arrived;
    private boolean isConnected;
    private boolean hasPartialBlock;
    private Runnable afterTransfer = () -> {};

    Delivery(long number, DeliverRequest request, Connection connection) {
      this.number = number;
      this.request = request;
      this.connection = connection;
    }

    private boolean isOpen() {
      return deliveries.containsKey(number);
    }

    /** Runs an action when bytes from the orderer arrive, unless the delivery has ended by then. */
    private void onArrival(Runnable action) {
      connection.transmit(() -> {
        if (isOpen()) {
          action.run();
        }
      });
    }

    void send(Bytes block) {
      transfers++;
      if (isConnected) {
        sendRest(block, block.length());
      } else {
        onArrival(() -> sendRest(block, block.length()));
      }
    }

    private void sendRest(Bytes block, int bytes) {
      if (orderers.timePerStep().isZero() || bytes <= Progress.STEP_BYTES) {
        onArrival(() -> completed(block, bytes));
        return;
      }
      simulation.plan(
          orderers.timePerStep(),
          () ->
              onArrival(() -> {
                hasPartialBlock = true;
                connection.outlastsDeliveries |= request instanceof DeliverRequest.Range;
                orderers.countSent(Progress.STEP_BYTES);
                listener().receiving(number, Progress.STEP_BYTES);
                sendRest(block, bytes - Progress.STEP_BYTES);
              }));
    }

    private void completed(Bytes block, int lastBytes) {
      hasPartialBlock = false;
      arrived++;
      connection.outlastsDeliveries |= request instanceof DeliverRequest.Range;
      orderers.countSent(lastBytes);
      listener().received(number, block);
      if (--transfers == 0) {
        afterTransfer.run();
      }
    }

    void sendEnd(DeliveryEnd cause, String detail) {
      if (transfers > 0 && cause == DeliveryEnd.SUCCESS) {
        afterTransfer = () -> sendEnd(cause, detail);
      } else {
        onArrival(() -> end(cause, detail));
      }
    }

    void report(ProbeResult finding) {
      listener().probed(number, finding);
    }

    void timeOut() {
      if (isOpen() && !isConnected) {
        client.cancel(number);
        end(DeliveryEnd.UNREACHABLE, "no connection");
      } else if (isOpen()
          && !connection.isShared
          && connection.heardNanos == connection.usedNanos) {
        report(ProbeResult.CONNECTED_BUT_SILENT);
      }
    }

    void end(DeliveryEnd cause, String detail) {
      release(cause == DeliveryEnd.UNREACHABLE || cause == DeliveryEnd.CONNECTION_LOST);
      listener().ended(number, cause, detail);
    }

    void release(boolean isBroken) {
      deliveries.remove(number);
      if (isBroken || !connection.staysOpen()) {
        open.remove(connection);
      }
    }
  }

  private final class Connection implements SilentConnections.Connection {
    private final Endpoint orderer;
    private final boolean isShared;
    private final int earlierResets = chain.firewallResets();

    /** What happens when the bytes that the orderer has sent arrive, in order. */
    private final Queue<Runnable> inFlight = new ArrayDeque<>();

    private long heardNanos = now();
    private long usedNanos;
    private long pingedNanos = heardNanos;
    private boolean outlastsDeliveries;

    Connection(Endpoint orderer, boolean isShared) {
      this.orderer = orderer;
      this.isShared = isShared;
      open.add(this);
    }

    List<Delivery> deliveries() {
      return deliveries.values().stream().filter(each -> equals(each.connection)).toList();
    }

    boolean staysOpen() {
      return isShared && (outlastsDeliveries || !deliveries().isEmpty());
    }

    /** Carries bytes from the orderer to the node. A forgotten connection never does. */
    void transmit(Runnable onArrival) {
      inFlight.add(onArrival);
      if (inFlight.size() == 1) {
        attempt(FIRST_RETRANSMISSION);
      }
    }

    private void attempt(Duration timeout) {
      if (orderers.isLosingPackets()) {
        simulation.plan(timeout, () -> attempt(timeout.multipliedBy(2)));
      } else if (chain.firewallResets() == earlierResets) {
        chain.hungOrderer().answer(orderer, this::arrive);
      }
    }

    void keepAlive() {
      if (pingedNanos > heardNanos) {
        if (now() - pingedNanos >= KEEPALIVE_TIMEOUT.toNanos()) {
          drop();
        }
      } else if (now() - heardNanos >= KEEPALIVE_INTERVAL.toNanos()) {
        pingedNanos = now();
        probe();
      }
    }

    private void arrive() {
      heardNanos = now();
      while (!inFlight.isEmpty()) {
        inFlight.remove().run();
      }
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
      simulation.plan(ROUND_TRIP, () -> transmit(() -> {}));
    }

    @Override
    public void tryNewConnection(Consumer<Boolean> result) {
      boolean opens = orderers.isReachable(orderer);
      simulation.plan(
          opens ? ROUND_TRIP.multipliedBy(3) : CONNECT_TIMEOUT, () -> result.accept(opens));
    }

    @Override
    public List<DeliverRequest> partialBlocks() {
      return deliveries().stream()
          .filter(delivery -> delivery.hasPartialBlock)
          .map(delivery -> delivery.request.after(delivery.arrived))
          .toList();
    }

    @Override
    public void reportUnanswered() {
      deliveries().forEach(delivery -> delivery.report(ProbeResult.ENDPOINT_UNREACHABLE));
    }

    @Override
    public void drop() {
      open.remove(this);
      for (Delivery delivery : deliveries()) {
        client.cancel(delivery.number);
        delivery.end(DeliveryEnd.CONNECTION_LOST, "the connection went silent");
      }
    }
  }
}
