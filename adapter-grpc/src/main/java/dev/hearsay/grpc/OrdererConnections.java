// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import dev.hearsay.domain.config.OrderingService.Orderer;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.peer.delivery.SilentConnections;
import dev.hearsay.domain.port.OrdererClient.Content;
import dev.hearsay.domain.port.OrdererClient.DeliverRequest;
import dev.hearsay.domain.port.OrdererListener.ProbeResult;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.SynchronizationContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A client's connections to orderers. A stream of blocks has a connection to itself. Streams of
 * headers share a connection if they have the same endpoint and trust the same TLS roots, so no
 * channel relies on a certificate that only another channel accepts.
 *
 * <p>gRPC considers a connection ready until a keepalive ping fails, so a connection counts as
 * working only when bytes have arrived on it. {@link SilentConnections} makes the orderer send
 * some.
 *
 * <p>A connection that has failed or closed is replaced, never reconnected: gRPC would wait for its
 * own backoff, and would keep the old addresses and TLS library.
 *
 * <p>A proxy may refuse further calls on a connection whose streams it still serves, as nginx does
 * after {@code keepalive_requests}. Such a connection cannot be probed, so it counts as silent and
 * is replaced when it is quiet. Thread-safe.
 */
final class OrdererConnections {

  /** How long a shared connection stays open without streams. It costs one ping per minute. */
  static final Duration IDLE_TIMEOUT = Duration.ofMinutes(10);

  /**
   * Streams above a server's limit for one connection have to wait. A Fabric v3.1.6 orderer allows
   * 2,500 by default, but a proxy may allow only the 100 that RFC 9113 recommends as the minimum.
   * One of those is left for a probe.
   */
  static final int MAX_STREAMS = 99;

  /** How long an orderer has to prove with a block that a new connection reaches it. */
  private static final long PROOF_DELAY_NANOS = Duration.ofSeconds(1).toNanos();

  private static final Status SILENT =
      Status.UNAVAILABLE.withDescription(
          "the connection went silent, although new connections open");

  private static final Status HUNG =
      Status.UNAVAILABLE.withDescription(ProbeResult.SILENT_ORDERER_TEXT);

  private final ClientChannels channels;
  private final @Nullable OrdererTls tls;
  private final Duration idleTimeout;

  /** The connections that accept additional streams. */
  private final List<Connection> shared = new CopyOnWriteArrayList<>();

  /** All connections that have not been closed, with the oldest first. */
  private final Queue<Connection> open = new ConcurrentLinkedQueue<>();

  /** Confines {@link #silence} and {@link #isCheckScheduled}. */
  private final SynchronizationContext checks = GrpcTransports.newSynchronizationContext();

  private final SilentConnections silence;
  private boolean isCheckScheduled;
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
    this.silence = new SilentConnections(channels.connectTimeout());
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
      return connect(target, orderer, false);
    }
    return acquireShared(target, orderer);
  }

  /** Synchronized, so that a burst of streams creates only one connection. */
  private synchronized Connection acquireShared(Target target, Orderer orderer) {
    for (Connection connection : shared) {
      if (connection.target.equals(target) && connection.join()) {
        return connection;
      }
    }
    Connection connection = connect(target, orderer, true);
    shared.add(connection);
    if (isClosed) {
      connection.retire();
    }
    return connection;
  }

  private Connection connect(Target target, Orderer orderer, boolean isShared) {
    Connection connection =
        new Connection(target, tls == null ? null : tls.contextFor(orderer), isShared);
    open.add(connection);
    return connection;
  }

  private void checkForSilence() {
    List<Connection> awaited = open.stream().filter(Connection::isAwaited).toList();
    silence.check(awaited, System.nanoTime());
    awaited.forEach(Connection::seekProof);
    if (!isCheckScheduled && open.stream().anyMatch(Connection::hasStreams)) {
      try {
        var _ =
            channels
                .transports()
                .schedule(SilentConnections.INTERVAL, () -> checks.execute(this::onCheckDue));
        isCheckScheduled = true;
      } catch (RejectedExecutionException closed) {
        // The connections have been closed too.
      }
    }
  }

  private void onCheckDue() {
    isCheckScheduled = false;
    checkForSilence();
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

  /**
   * One connection, which is created for its first stream. Its monitor guards the stream count, the
   * idle timer, and its removal from {@link #shared}. Event loops take the monitor, so it is held
   * only briefly.
   */
  final class Connection implements SilentConnections.Connection {

    private final Target target;
    private final @Nullable SslContext context;
    private final ManagedChannel channel;
    private final ConnectProgress progress;
    private final boolean isShared;

    /** The streams that have started on this connection. */
    private final Set<DeliverStream> started = ConcurrentHashMap.newKeySet();

    private int streams = 1;
    private volatile boolean hasSoughtProof;
    private volatile boolean hasProofEnded;
    private volatile boolean hasOrdererAnswered;
    private volatile long heardNanos = System.nanoTime();
    private volatile long usedNanos = heardNanos;
    private volatile @Nullable Status dropReason;
    private @Nullable Future<?> idle;
    private volatile boolean wasEstablished;

    /** Whether more streams are likely. */
    private volatile boolean outlastsStreams;

    private Connection(Target target, @Nullable SslContext context, boolean isShared) {
      ClientChannels.Channel channel =
          channels.newOrdererChannel(target.endpoint(), context, isShared, this::onRead);
      this.target = target;
      this.context = context;
      this.channel = channel.grpc();
      this.progress = channel.progress();
      this.isShared = isShared;
    }

    ManagedChannel channel() {
      return channel;
    }

    boolean isShared() {
      return isShared;
    }

    String onConnectTimeout() {
      return progress.onTimeout();
    }

    void onStarted(DeliverStream stream) {
      started.add(stream);
    }

    /** Records that a stream has reached the orderer, or a proxy in front of it. */
    void onEstablished() {
      wasEstablished = true;
    }

    /**
     * Records that the orderer has begun to answer a request. A node that has waited for one block
     * will wait for the next one too, but it rarely asks for the newest block.
     */
    void onAnswer(DeliverRequest request) {
      hasOrdererAnswered = true;
      if (request instanceof DeliverRequest.Range) {
        outlastsStreams = true;
      }
    }

    /** Records that a delivery is about to send its request, and returns the time. */
    long onUse() {
      long now = System.nanoTime();
      usedNanos = now;
      checks.execute(OrdererConnections.this::checkForSilence);
      return now;
    }

    /** Returns the reason why a stream has ended, given the status that gRPC has reported. */
    Status explain(Status status) {
      return Objects.requireNonNullElse(dropReason, progress.explain(status));
    }

    private void onRead() {
      heardNanos = System.nanoTime();
    }

    private synchronized boolean hasStreams() {
      return streams > 0;
    }

    private boolean isAwaited() {
      return hasStreams() && wasEstablished;
    }

    /** In any other state, a call would make gRPC open a second connection. */
    private boolean acceptsCalls() {
      return channel.getState(false) == ConnectivityState.READY;
    }

    /** A proxy accepts a stream even if it cannot reach its orderer, so silence proves nothing. */
    private void seekProof() {
      if (!isShared
          && !hasOrdererAnswered
          && !hasSoughtProof
          && System.nanoTime() - usedNanos > PROOF_DELAY_NANOS
          && acceptsCalls()) {
        hasSoughtProof = true;
        OrdererProbe.prove(channel, this::onProofEnded);
      }
    }

    private void onProofEnded(boolean isProven) {
      if (isProven) {
        hasOrdererAnswered = true;
      }
      hasProofEnded = true;
      if (acceptsCalls()) {
        report(ProbeResult.ANSWERED);
      }
    }

    /**
     * Returns whether the request for proof hangs. If a proxy has refused that request, the stream
     * of blocks may still have reached an orderer.
     */
    boolean awaitsProof() {
      return isOrdererSilent() && !hasProofEnded;
    }

    private void report(ProbeResult finding) {
      started.forEach(stream -> stream.onProbed(finding));
    }

    /** Returns whether the orderer has answered nothing, although it was asked for proof. */
    boolean isOrdererSilent() {
      return hasSoughtProof && !hasOrdererAnswered;
    }

    @Override
    public Endpoint orderer() {
      return target.endpoint();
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
      if (acceptsCalls()) {
        OrdererProbe.send(channel);
      }
    }

    @Override
    public List<DeliverRequest> partialBlocks() {
      return started.stream().flatMap(stream -> stream.partialBlock().stream()).toList();
    }

    @Override
    public void reportUnanswered() {
      report(ProbeResult.ENDPOINT_UNREACHABLE);
    }

    @Override
    public void tryNewConnection(Consumer<Boolean> result) {
      OrdererProbe.connect(
          channels.newTrialChannel(target.endpoint(), context),
          channels.connectTimeout(),
          hasOpened -> checks.execute(() -> result.accept(hasOpened)));
    }

    @Override
    public void drop() {
      dropReason = awaitsProof() && acceptsCalls() ? HUNG : SILENT;
      retire();
      channel.shutdownNow();
    }

    private boolean join() {
      if (hasFailed()) {
        retire();
      }
      synchronized (this) {
        if (!shared.contains(this) || streams == MAX_STREAMS) {
          return false;
        }
        streams++;
        cancelIdleTimeout();
        return true;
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
    void release(DeliverStream stream) {
      started.remove(stream);
      release();
    }

    /** Records that the connection is not needed for the stream for which it was acquired. */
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
      synchronized (this) {
        change.run();
        if (streams > 0 || shared.contains(this)) {
          return;
        }
        cancelIdleTimeout();
      }
      open.remove(this);
      channel.shutdownNow();
    }
  }
}
