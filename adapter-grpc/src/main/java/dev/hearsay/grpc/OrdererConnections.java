// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import dev.hearsay.domain.config.OrderingService.Orderer;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.port.OrdererClient.Content;
import dev.hearsay.domain.port.OrdererClient.DeliverRequest;
import dev.hearsay.net.DialOrder;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * A client's connections to orderers. A stream of blocks has a connection to itself. Streams of
 * headers share a connection if they have the same endpoint and trust the same TLS roots, so no
 * channel relies on a certificate that only another channel accepts.
 *
 * <p>If an orderer hangs after it has accepted a shared connection, new requests for headers wait
 * until a keepalive ping fails, which takes up to 80 seconds by default.
 *
 * <p>A connection that has failed or closed is replaced, never reconnected: gRPC would wait for its
 * own backoff, and would keep the old addresses and TLS library. Thread-safe.
 */
final class OrdererConnections {

  /** How long a shared connection stays open without streams. It costs one ping per minute. */
  static final Duration IDLE_TIMEOUT = Duration.ofMinutes(10);

  /**
   * Orderers accept any number of streams, but proxies make additional streams wait. RFC 9113
   * recommends that they accept at least this many.
   */
  static final int MAX_STREAMS = 100;

  private final ClientChannels channels;
  private final @Nullable OrdererTls tls;
  private final Duration idleTimeout;

  /** The connections that accept additional streams. */
  private final List<Connection> shared = new CopyOnWriteArrayList<>();

  /** Guards the state of all connections. Event loops take it, so it is held only briefly. */
  private final ReentrantLock lock = new ReentrantLock();

  /** Held while a shared connection is chosen or created, so that a burst creates only one. */
  private final ReentrantLock choosing = new ReentrantLock();

  private volatile boolean isClosed;

  private record Target(Endpoint endpoint, Set<Bytes> tlsRoots) {}

  /**
   * Creates an instance without connections.
   *
   * @param tls the TLS setup, or {@code null} for plaintext
   */
  OrdererConnections(ClientChannels channels, @Nullable OrdererTls tls, Duration idleTimeout) {
    this.channels = channels;
    this.tls = tls;
    this.idleTimeout = idleTimeout;
  }

  ClientChannels channels() {
    return channels;
  }

  /**
   * Returns a connection for one stream, which must release it. May block.
   *
   * @throws IllegalArgumentException if the orderer's endpoint or TLS roots cannot be used
   */
  Connection acquire(Orderer orderer, DeliverRequest request) {
    Target target = new Target(orderer.endpoint(), Set.copyOf(orderer.tlsRoots()));
    if (request.content() == Content.BLOCKS) {
      return new Connection(
          target,
          channels.newChannel(orderer.endpoint(), contextFor(orderer), DialOrder.AS_RESOLVED),
          false);
    }
    Connection connection = acquireShared(target, orderer);
    if (!request.asksForNewest()) {
      connection.outlastsStreams = true;
    }
    return connection;
  }

  private Connection acquireShared(Target target, Orderer orderer) {
    choosing.lock();
    try {
      for (Connection connection : shared) {
        if (connection.target.equals(target) && connection.join()) {
          return connection;
        }
      }
      Connection connection =
          new Connection(
              target, channels.newSharedChannel(orderer.endpoint(), contextFor(orderer)), true);
      shared.add(connection);
      if (isClosed) {
        connection.retire();
      }
      return connection;
    } finally {
      choosing.unlock();
    }
  }

  private @Nullable SslContext contextFor(Orderer orderer) {
    return tls == null ? null : tls.contextFor(orderer);
  }

  /** Returns whether a failed connection made the client switch to the other TLS library. */
  boolean switchesTlsLibrary(@Nullable Throwable failure) {
    return tls != null && tls.library().onFailure(failure);
  }

  /** Closes each connection as soon as it has no streams. */
  void close() {
    isClosed = true;
    shared.forEach(Connection::retire);
  }

  /** One connection, which is created for its first stream. */
  final class Connection {

    private final Target target;
    private final ManagedChannel channel;
    private final EndpointResolver resolver;
    private final boolean isShared;

    private int streams = 1;
    private @Nullable Future<?> idle;
    private volatile boolean wasEstablished;

    /** Whether more streams are likely. Requests for the newest block are too rare for that. */
    private volatile boolean outlastsStreams;

    private Connection(Target target, ClientChannels.Channel channel, boolean isShared) {
      this.target = target;
      this.channel = channel.grpc();
      this.resolver = channel.resolver();
      this.isShared = isShared;
    }

    ManagedChannel channel() {
      return channel;
    }

    boolean isShared() {
      return isShared;
    }

    String explainTimeout() {
      return resolver.explainTimeout();
    }

    /** Records that a stream has reached the orderer. */
    void onEstablished() {
      wasEstablished = true;
    }

    private boolean join() {
      if (hasFailed()) {
        retire();
      }
      lock.lock();
      try {
        if (!shared.contains(this) || streams == MAX_STREAMS) {
          return false;
        }
        streams++;
        cancelIdleTimeout();
        return true;
      } finally {
        lock.unlock();
      }
    }

    private boolean hasFailed() {
      return switch (channel.getState(false)) {
        case READY -> false;
        case IDLE, CONNECTING -> wasEstablished;
        case TRANSIENT_FAILURE, SHUTDOWN -> true;
      };
    }

    /** Stops offering this connection to new streams. It closes with its last stream. */
    void retire() {
      update(() -> shared.remove(this));
    }

    /** Records that a stream has ended. */
    void release() {
      update(() -> {
        boolean isWorthKeeping = outlastsStreams && wasEstablished && shared.contains(this);
        if (--streams == 0 && !(isWorthKeeping && startIdleTimeout())) {
          shared.remove(this);
        }
      });
    }

    private boolean startIdleTimeout() {
      try {
        idle = channels.transports().schedule(idleTimeout, this::retire);
        return true;
      } catch (RejectedExecutionException closed) {
        return false;
      }
    }

    private void cancelIdleTimeout() {
      if (idle != null) {
        idle.cancel(false);
        idle = null;
      }
    }

    /** Changes the state, and then closes the connection if nothing can use it anymore. */
    private void update(Runnable change) {
      lock.lock();
      try {
        change.run();
        if (streams > 0 || shared.contains(this)) {
          return;
        }
        cancelIdleTimeout();
      } finally {
        lock.unlock();
      }
      channel.shutdownNow();
    }
  }
}
