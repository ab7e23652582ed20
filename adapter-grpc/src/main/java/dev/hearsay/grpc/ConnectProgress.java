// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.net.DialOrder;
import dev.hearsay.net.NameLookups;
import dev.hearsay.net.SilentAddresses;
import dev.hearsay.pki.FailureText;
import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelOutboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.ChannelPromise;
import io.grpc.netty.shaded.io.netty.channel.ConnectTimeoutException;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioSocketChannel;
import io.grpc.netty.shaded.io.netty.handler.proxy.ProxyHandler;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandler;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * Tracks how far one gRPC channel has come in connecting, and explains where it failed, which gRPC
 * does not reveal. The steps are the DNS lookup, the TCP connection, the proxy's tunnel if there is
 * a proxy, and the TLS handshake. The {@link EndpointResolver} knows the state of the lookup, and
 * this class observes the other steps on the channel's sockets.
 *
 * <p>While gRPC connects to one address, it retries the addresses that have failed. Several sockets
 * may therefore be open, and the one that has come furthest explains the failure.
 *
 * <p>This class also tells {@link SilentAddresses} which addresses have timed out, so that later
 * dials try them last.
 *
 * <p>Thread-safe. The sockets' event loops write the fields, and any thread may read them.
 */
final class ConnectProgress {

  /**
   * A socket that has begun to connect.
   *
   * @param tunnel the handler that asks the proxy for a tunnel, if there is a proxy
   */
  private record Dial(SocketAddress address, Channel socket, @Nullable ProxyHandler tunnel) {

    boolean hasOpenedTunnel() {
      return tunnel != null && tunnel.isConnected();
    }

    /** gRPC adds the TLS handler once the socket, and the tunnel of a proxy, have connected. */
    boolean isInTlsHandshake() {
      SslHandler tls = socket.pipeline().get(SslHandler.class);
      return tls != null && !tls.handshakeFuture().isDone();
    }
  }

  private final EndpointResolver resolver;
  private final SilentAddresses silentAddresses;
  private final Duration timeout;

  /** The latest dial, and the earlier ones whose sockets were still open when it began. */
  private final List<Dial> dials = new CopyOnWriteArrayList<>();

  /** Whether an address has used up its share of the timeout without answering. */
  private volatile boolean hasAddressTimedOut;

  /**
   * Creates the tracker for the gRPC channel that uses {@code resolver}.
   *
   * @param timeout the total time allowed for connecting, across all addresses
   */
  ConnectProgress(EndpointResolver resolver, SilentAddresses silentAddresses, Duration timeout) {
    this.resolver = resolver;
    this.silentAddresses = silentAddresses;
    this.timeout = timeout;
  }

  /**
   * Observes a new socket, and limits it to its address's share of the timeout. Otherwise, an
   * address that does not respond would leave no time for the others.
   */
  void watch(NioSocketChannel socket) {
    Duration share = DialOrder.shareOf(timeout, resolver.addressCount());
    var _ = socket.config().setConnectTimeoutMillis((int) share.toMillis());
    socket.pipeline().addFirst(new ConnectObserver());
  }

  private final class ConnectObserver extends ChannelOutboundHandlerAdapter {
    @Override
    public void connect(
        ChannelHandlerContext context,
        SocketAddress remote,
        SocketAddress local,
        ChannelPromise promise) {
      dials.removeIf(dial -> !dial.socket().isOpen());
      dials.add(new Dial(remote, context.channel(), context.pipeline().get(ProxyHandler.class)));
      var _ =
          context
              .connect(remote, local, promise)
              .addListener(connect -> {
                if (connect.isSuccess()) {
                  silentAddresses.answered(remote);
                } else if (connect.cause() instanceof ConnectTimeoutException) {
                  silentAddresses.timedOut(remote);
                  hasAddressTimedOut = true;
                }
              });
    }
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
    for (Dial dial : dials) {
      if (dial.socket().isActive() && !hasAddressTimedOut) {
        silentAddresses.timedOut(dial.address());
      }
    }
    return isAtProxy() ? atProxy(timeoutReason()) : timeoutReason();
  }

  /** Returns whether the channel uses a proxy that has not opened the tunnel yet. */
  private boolean isAtProxy() {
    return resolver.usesProxy() && dials.stream().noneMatch(Dial::hasOpenedTunnel);
  }

  private String atProxy(String reason) {
    return "the connection failed at the proxy " + resolver.nextHop() + ": " + reason;
  }

  private String timeoutReason() {
    Endpoint nextHop = resolver.nextHop();
    if (resolver.isLookupPending()) {
      return NameLookups.unfinished(nextHop.host(), timeout);
    }
    String reason = "no connection within " + timeout.toMillis() + " ms";
    if (resolver.isLookupSlow()) { // The lookup may have left too little time for the handshake.
      return reason + ", after a slow DNS lookup of " + nextHop.host();
    }
    return dials.stream().anyMatch(Dial::isInTlsHandshake) ? FailureText.HANDSHAKE_TIMEOUT : reason;
  }
}
