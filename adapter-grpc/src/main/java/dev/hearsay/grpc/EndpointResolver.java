// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.net.DialOrder;
import dev.hearsay.net.NameLookups;
import dev.hearsay.pki.FailureText;
import dev.hearsay.pki.TlsName;
import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.Status;
import io.grpc.StatusOr;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelOutboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.ChannelPipeline;
import io.grpc.netty.shaded.io.netty.channel.ChannelPromise;
import io.grpc.netty.shaded.io.netty.channel.ConnectTimeoutException;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioSocketChannel;
import io.grpc.netty.shaded.io.netty.handler.proxy.ProxyHandler;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandler;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A name resolver for one endpoint and one gRPC channel. gRPC tries the resolved addresses in turn.
 *
 * <p>gRPC's built-in resolver has two problems. It rejects host names that {@link URI} cannot
 * parse, such as {@code peer0_org1}. It also lets the first address use up the entire connect
 * timeout, so if that address does not respond, the others are never tried.
 */
final class EndpointResolver extends NameResolver {

  private static final Pattern HOST_NAME = Pattern.compile("[A-Za-z0-9_.-]+");

  private final Endpoint endpoint;
  private final HttpsProxy proxy;

  /** The next hop, which is either the endpoint or the proxy. */
  private final Endpoint next;

  private final GrpcTransports transports;
  private final Duration timeout;
  private final DialOrder order;
  private final String authority;
  private volatile int addresses = 1;
  private volatile @Nullable Future<?> lookup;
  private volatile boolean isLookupSlow;

  /** The handler that asks the proxy for a tunnel on the latest socket, if there is a proxy. */
  private volatile @Nullable ProxyHandler tunnel;

  /** The latest address that accepted a connection. */
  private volatile @Nullable SocketAddress connected;

  /** The handlers of the latest socket that has connected. */
  private volatile @Nullable ChannelPipeline handlers;

  private volatile boolean hasSkippedSilence;

  /**
   * Creates a resolver for one gRPC channel to {@code endpoint}.
   *
   * @param proxy the proxy to use, unless the endpoint is on its exception list
   * @param timeout the total time allowed for connecting, across all addresses
   * @throws IllegalArgumentException if the endpoint is not dialable or not a valid host name, or
   *     if its proxy address is malformed
   */
  EndpointResolver(
      Endpoint endpoint,
      HttpsProxy proxy,
      GrpcTransports transports,
      Duration timeout,
      DialOrder order) {
    if (!endpoint.isDialable()) {
      throw new IllegalArgumentException(
          "endpoint '" + endpoint + "' is not host:port with a port from 1 to 65535");
    }
    boolean literal = endpoint.host().indexOf(':') >= 0;
    if (!literal && !HOST_NAME.matcher(endpoint.host()).matches()) {
      throw new IllegalArgumentException("'" + endpoint.host() + "' is not a host name");
    }
    this.endpoint = endpoint;
    this.proxy = proxy;
    this.next = proxy.isFor(endpoint) ? proxy.endpoint() : endpoint;
    this.transports = transports;
    this.timeout = timeout;
    this.order = next.equals(endpoint) ? order : DialOrder.AS_RESOLVED;
    this.authority = authorityOf(Endpoint.of(TlsName.of(endpoint.host()), endpoint.port()));
  }

  /**
   * Returns the gRPC authority for an endpoint. The port is omitted if {@link URI} cannot parse the
   * host name, because in that case gRPC would treat the whole {@code host:port} string as the host
   * name.
   */
  private static String authorityOf(Endpoint endpoint) {
    boolean known = URI.create("//" + endpoint).getHost() != null;
    return known ? endpoint.text() : endpoint.host();
  }

  /** Creates a socket for one address, which gets its share of the timeout. */
  NioSocketChannel newSocket() {
    NioSocketChannel socket = new NioSocketChannel();
    var ignored =
        socket
            .config()
            .setConnectTimeoutMillis((int) DialOrder.shareOf(timeout, addresses).toMillis());
    socket.pipeline().addFirst(new ConnectObserver());
    return socket;
  }

  private final class ConnectObserver extends ChannelOutboundHandlerAdapter {
    @Override
    public void connect(
        ChannelHandlerContext context,
        SocketAddress remote,
        SocketAddress local,
        ChannelPromise promise) {
      tunnel = context.pipeline().get(ProxyHandler.class);
      var ignored =
          context
              .connect(remote, local, promise)
              .addListener(connect -> {
                if (connect.isSuccess()) {
                  transports.silentAddresses().answered(remote);
                  connected = remote;
                  handlers = context.pipeline();
                } else if (connect.cause() instanceof ConnectTimeoutException) {
                  transports.silentAddresses().timedOut(remote);
                  hasSkippedSilence = true;
                }
              });
    }
  }

  /** Returns the name that gRPC checks the server's certificate against. */
  @Override
  public String getServiceAuthority() {
    return authority;
  }

  @Override
  public void start(Listener2 listener) {
    try {
      CompletableFuture<InetAddress[]> found = lookUp();
      lookup = found;
      var ignored =
          found
              .thenApplyAsync(this::resolved, transports.blocking())
              .exceptionally(this::unresolved)
              .thenApply(
                  result -> ResolutionResult.newBuilder().setAddressesOrError(result).build())
              .thenAccept(listener::onResult);
    } catch (RejectedExecutionException closed) {
      listener.onError(GrpcTransports.CLOSED);
    }
  }

  private CompletableFuture<InetAddress[]> lookUp() {
    CompletableFuture<Void> slow = new CompletableFuture<>();
    CompletableFuture<InetAddress[]> found = transports.lookups().lookUp(next.hostToDial(), slow);
    if (!found.isDone()) {
      Future<?> timer =
          transports.schedule(
              NameLookups.slowAfter(timeout),
              () -> {
                isLookupSlow = true;
                slow.complete(null);
              });
      var ignored = found.whenComplete((answer, failure) -> timer.cancel(false));
    }
    return found;
  }

  /** Returns the status of a failed call, with the proxy named if the connection failed there. */
  Status explain(Status status) {
    return !status.isOk() && isAtProxy()
        ? Status.fromCode(status.getCode()).withDescription(atProxy(StatusText.of(status)))
        : status;
  }

  /**
   * Records that there is no connection at the end of the connect timeout, and explains why. An
   * address that had the whole timeout counts as silent, or a frozen server would hide the others.
   */
  String onTimeout() {
    SocketAddress frozen = connected;
    if (frozen != null && !hasSkippedSilence) {
      transports.silentAddresses().timedOut(frozen);
    }
    return isAtProxy() ? atProxy(timeoutReason()) : timeoutReason();
  }

  private boolean isAtProxy() {
    ProxyHandler latest = tunnel;
    return !next.equals(endpoint) && (latest == null || !latest.isConnected());
  }

  private String atProxy(String reason) {
    return "the connection failed at the proxy " + next + ": " + reason;
  }

  private String timeoutReason() {
    Future<?> started = lookup;
    if (started != null && !started.isDone()) {
      return NameLookups.unfinished(next.host(), timeout);
    }
    String reason = "no connection within " + timeout.toMillis() + " ms";
    if (isLookupSlow) { // The lookup may have left too little time for the TLS handshake.
      return reason + ", after a slow DNS lookup of " + next.host();
    }
    return isInTlsHandshake() ? FailureText.HANDSHAKE_TIMEOUT : reason;
  }

  /** gRPC adds the TLS handler once the socket, and the tunnel of a proxy, have connected. */
  private boolean isInTlsHandshake() {
    ChannelPipeline latest = handlers;
    SslHandler tls = latest == null ? null : latest.get(SslHandler.class);
    return tls != null && !tls.handshakeFuture().isDone();
  }

  private StatusOr<List<EquivalentAddressGroup>> resolved(InetAddress[] found) {
    List<InetSocketAddress> ordered = order.of(found, next.port(), transports.silentAddresses());
    addresses = ordered.size();
    return StatusOr.fromValue(ordered.stream().map(this::reachedAt).toList());
  }

  private StatusOr<List<EquivalentAddressGroup>> unresolved(Throwable failure) {
    return StatusOr.fromStatus(
        Status.UNAVAILABLE
            .withDescription("Unable to resolve host " + next.host())
            .withCause(new LookupException(failure.getCause())));
  }

  /** Returns whether a value in gRPC's log is the status of one of this class's lookups. */
  static boolean isLookupFailure(@Nullable Object value) {
    return value instanceof Status status
        && (status.getCause() instanceof LookupException || status.equals(GrpcTransports.CLOSED));
  }

  private static final class LookupException extends Exception {
    LookupException(@Nullable Throwable cause) {
      super(cause);
    }
  }

  private EquivalentAddressGroup reachedAt(InetSocketAddress socket) {
    return new EquivalentAddressGroup(next.equals(endpoint) ? socket : proxy.to(endpoint, socket));
  }

  /**
   * Does nothing. A pending lookup finishes on its own, and its answer is kept for the next dial.
   */
  @Override
  public void shutdown() {}

  /** Returns a factory that makes a gRPC channel use this resolver. */
  Factory factory() {
    return new Factory() {
      @Override
      public NameResolver newNameResolver(URI target, Args args) {
        return EndpointResolver.this;
      }

      @Override
      public String getDefaultScheme() {
        return "endpoint";
      }
    };
  }
}
