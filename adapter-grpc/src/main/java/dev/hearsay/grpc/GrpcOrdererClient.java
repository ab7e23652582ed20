// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import dev.hearsay.domain.config.OrderingService.Orderer;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.port.OrdererClient;
import dev.hearsay.domain.port.OrdererListener;
import dev.hearsay.net.GuardedListener;
import dev.hearsay.wire.DeliverCodec;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * A client that fetches blocks from Fabric orderers. Concurrent deliveries of blocks have separate
 * connections, so they do not delay each other. After a complete range, the connection stays open
 * for a few seconds, for the next delivery from that orderer. Deliveries of headers share a
 * connection to each orderer, which stays open for ten minutes after the last one. A connection
 * that goes silent while new ones work is closed within about three seconds, or eleven in the
 * middle of a block. Like Fabric's client, this client connects through the proxy set in the
 * process's environment variables.
 *
 * <p>Blocks are passed to the listener on the threads of {@link GrpcTransports}. Until a block is
 * requested, it is either buffered within the bounded HTTP/2 flow control window or held back by
 * the orderer.
 */
public final class GrpcOrdererClient implements OrdererClient {

  private static final int NONCE_BYTES = 24;

  private final InstantSource clock;
  private final SecureRandom random = new SecureRandom();
  private final DeliverCodec.Sender sender;
  private final OrdererConnections connections;
  private final DeliverStream.Pool pool = new DeliverStream.Pool();
  private final GuardedListener<OrdererListener> listener = new GuardedListener<>();
  private final Map<Long, DeliverCall> deliveries = new ConcurrentHashMap<>();

  /**
   * Creates a client without starting it.
   *
   * @param transports the resources shared by all nodes in the process; closing this client does
   *     not close them
   * @param self the identity of this node
   * @param sign a function that signs with this node's key; it may block
   * @param clock the source of request timestamps, which orderers use to check a request's age
   * @param sizes the size limits, including the maximum block size
   * @throws dev.hearsay.domain.port.CommException if a TLS file cannot be used; the message
   *     identifies the file
   */
  public GrpcOrdererClient(
      GrpcOrdererSettings settings,
      GrpcTransports transports,
      PeerIdentity self,
      UnaryOperator<Bytes> sign,
      InstantSource clock,
      GrpcLimits.Sizes sizes) {
    this(settings, transports, self, sign, clock, sizes, System.getenv());
  }

  /**
   * Creates a client that reads {@code HTTPS_PROXY} and {@code NO_PROXY} from the given map instead
   * of the process environment.
   */
  public GrpcOrdererClient(
      GrpcOrdererSettings settings,
      GrpcTransports transports,
      PeerIdentity self,
      UnaryOperator<Bytes> sign,
      InstantSource clock,
      GrpcLimits.Sizes sizes,
      Map<String, String> environment) {
    this.clock = clock;
    OrdererTls tls =
        switch (settings.security()) {
          case TransportSecurity.Plaintext _ -> null;
          case TransportSecurity.MutualTls mutual -> new OrdererTls(mutual);
        };
    this.sender = new DeliverCodec.Sender(self, tls == null ? Bytes.EMPTY : tls.hash(), sign);
    ClientChannels channels =
        new ClientChannels(
            transports,
            HttpsProxy.in(environment),
            settings.connectTimeout(),
            settings.keepaliveInterval(),
            settings.keepaliveTimeout(),
            sizes,
            settings.security());
    this.connections = new OrdererConnections(channels, tls, OrdererConnections.IDLE_TIMEOUT);
  }

  @Override
  public void start(OrdererListener newListener) {
    listener.open(newListener);
  }

  /**
   * {@inheritDoc}
   *
   * @throws IllegalArgumentException if a delivery with this number is already running
   */
  @Override
  public void deliver(long number, Orderer orderer, DeliverRequest request) {
    Supplier<Bytes> envelope = () -> signed(request);
    Runnable onEnd = () -> deliveries.remove(number);
    DeliverCall delivery =
        new DeliverCall(number, connections, pool, orderer, request, envelope, listener, onEnd);
    if (deliveries.putIfAbsent(number, delivery) != null) {
      delivery.cancel();
      throw new IllegalArgumentException("delivery " + number + " is not new");
    }
    delivery.start();
    if (!listener.isOpen()) { // A concurrent close() may have missed this delivery.
      cancel(number);
    }
  }

  private Bytes signed(DeliverRequest request) {
    byte[] nonce = new byte[NONCE_BYTES];
    random.nextBytes(nonce);
    Bytes signed = DeliverCodec.encode(request, sender, clock.instant(), Bytes.wrap(nonce));
    if (signed.length() > connections.channels().sizes().send()) {
      throw new IllegalArgumentException(
          "the request has " + signed.length() + " bytes, which exceeds the maximum send size");
    }
    return signed;
  }

  @Override
  public void request(long delivery, int blocks) {
    if (blocks < 1) {
      throw new IllegalArgumentException("requested " + blocks + " blocks: request at least 1");
    }
    DeliverCall running = deliveries.get(delivery);
    if (running != null) {
      running.request(blocks);
    }
  }

  @Override
  public void cancel(long delivery) {
    DeliverCall running = deliveries.remove(delivery);
    if (running != null) {
      running.cancel();
    }
  }

  /**
   * {@inheritDoc}
   *
   * @throws IllegalStateException if called from within the listener
   */
  @Override
  public void close() {
    if (listener.close()) {
      deliveries.keySet().forEach(this::cancel);
      pool.close();
      connections.close();
    }
  }
}
