// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import dev.hearsay.domain.port.CommException;
import dev.hearsay.net.BindAddress;
import dev.hearsay.net.ConnectionLimiter;
import dev.hearsay.net.RejectionListener;
import dev.hearsay.platform.Deadline;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.group.ChannelGroup;
import io.grpc.netty.shaded.io.netty.channel.group.DefaultChannelGroup;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioServerSocketChannel;
import io.grpc.netty.shaded.io.netty.util.concurrent.GlobalEventExecutor;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A node's own gRPC server, used when the application does not provide one. */
final class GrpcServer {

  private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(5);

  /**
   * The number of streams that a client may reset within {@code RESET_WINDOW_SECONDS}. If the
   * client resets more, its connection is closed.
   */
  private static final int MAX_RESETS = 200;

  private static final int RESET_WINDOW_SECONDS = 30;

  private final Server server;
  private final int port;
  private final ChannelGroup connections;
  private final GrpcTransports transports;

  private GrpcServer(Server server, ChannelGroup connections, GrpcTransports transports) {
    this.server = server;
    this.port = server.getPort();
    this.connections = connections;
    this.transports = transports;
  }

  /**
   * Binds the address and starts the server.
   *
   * @param rejections the listener for connections that exceed the limits and for failed TLS
   *     handshakes
   * @throws CommException if the address cannot be bound
   */
  static GrpcServer start(
      Listen.OwnServer listen,
      GrpcSettings settings,
      @Nullable TlsContexts tls,
      GrpcTransports transports,
      GossipGrpcService service,
      ClientServices clients,
      RejectionListener rejections) {
    NettyServerBuilder builder = NettyServerBuilder.forAddress(resolve(listen));
    if (tls != null) {
      builder.protocolNegotiator(
          new ServerTlsNegotiator(tls, settings.timeouts().establishment(), rejections));
    }
    setLimits(builder, settings);
    GrpcLimits.Counts counts = settings.limits().counts();
    ConnectionLimiter limiter =
        new ConnectionLimiter(counts.connections(), counts.connectionsPerAddress(), rejections);
    ChannelGroup connections = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
    Server server =
        service
            .addTo(builder)
            .channelFactory(() -> new ServerSocket(limiter, connections, transports))
            .bossEventLoopGroup(transports.eventLoops())
            .workerEventLoopGroup(transports.eventLoops())
            .directExecutor()
            .fallbackHandlerRegistry(clients)
            .build();
    try {
      return new GrpcServer(server.start(), connections, transports);
    } catch (IOException e) {
      server.shutdownNow(); // Otherwise, gRPC's global list of servers keeps the whole transport.
      throw cannotListen(listen, e);
    }
  }

  private static void setLimits(NettyServerBuilder builder, GrpcSettings settings) {
    GrpcLimits limits = settings.limits();
    GrpcKeepalive keepalive = settings.keepalive();
    builder
        .maxInboundMessageSize(limits.sizes().receive())
        .maxConcurrentCallsPerConnection(limits.counts().streamsPerConnection())
        .maxRstFramesPerWindow(MAX_RESETS, RESET_WINDOW_SECONDS)
        .flowControlWindow(limits.sizes().window())
        .handshakeTimeout(settings.timeouts().establishment().toMillis(), TimeUnit.MILLISECONDS)
        .maxConnectionIdle(settings.timeouts().idle().toNanos(), TimeUnit.NANOSECONDS)
        .keepAliveTime(keepalive.serverInterval().toMillis(), TimeUnit.MILLISECONDS)
        .keepAliveTimeout(keepalive.serverTimeout().toMillis(), TimeUnit.MILLISECONDS)
        .permitKeepAliveTime(keepalive.toleratedInterval().toMillis(), TimeUnit.MILLISECONDS)
        .permitKeepAliveWithoutCalls(true);
  }

  private static InetSocketAddress resolve(Listen.OwnServer listen) {
    try {
      return BindAddress.of(new InetSocketAddress(listen.host(), listen.port()));
    } catch (UnknownHostException e) {
      throw cannotListen(listen, e);
    }
  }

  private static CommException cannotListen(Listen.OwnServer listen, IOException cause) {
    return new CommException(
        StatusText.oneLine(
            "cannot listen on %s: %s; choose another listen address or stop the process that is using it"
                .formatted(listen, BindAddress.causeOf(cause))),
        cause);
  }

  int port() {
    return port;
  }

  /**
   * Immediately closes the connection of the client at this address, discarding any messages that
   * the client has not read.
   */
  void disconnect(SocketAddress client) {
    for (Channel connection : connections) {
      if (client.equals(connection.remoteAddress())) {
        connection.eventLoop().execute(() -> connection.unsafe().close(connection.voidPromise()));
      }
    }
  }

  /** Runs an action once the client at this address is no longer connected. */
  void whenDisconnected(SocketAddress client, Runnable action) {
    connections.stream()
        .filter(connection -> client.equals(connection.remoteAddress()))
        .findAny()
        .ifPresentOrElse(
            connection -> {
              var _ = connection.closeFuture().addListener(closed -> action.run());
            },
            action);
  }

  /** Closes all connections and releases the port, waiting at most five seconds. */
  void stop() {
    server.shutdownNow();
    Deadline.after(SHUTDOWN_TIMEOUT)
        .await(nanos -> server.awaitTermination(nanos, TimeUnit.NANOSECONDS));
    transports.awaitNextSelect();
  }

  /** Counts a connection for as long as it is open, or returns false if it exceeds a limit. */
  static boolean admit(ConnectionLimiter limiter, Channel connection) {
    String host = TlsBinding.host(connection.remoteAddress());
    if (!limiter.admit(host)) {
      return false;
    }
    var _ = connection.closeFuture().addListener(closed -> limiter.release(host));
    return true;
  }

  /**
   * A listening socket that immediately closes any accepted connection that exceeds the connection
   * limits.
   */
  private static final class ServerSocket extends NioServerSocketChannel {

    private final ConnectionLimiter limiter;
    private final ChannelGroup connections;
    private final GrpcTransports transports;

    ServerSocket(ConnectionLimiter limiter, ChannelGroup connections, GrpcTransports transports) {
      this.limiter = limiter;
      this.connections = connections;
      this.transports = transports;
    }

    @Override
    protected int doReadMessages(List<Object> accepted) throws Exception {
      int count = super.doReadMessages(accepted);
      if (count != 1 || !(accepted.getLast() instanceof Channel connection)) {
        return count;
      }
      if (!admit(limiter, connection)) {
        accepted.removeLast();
        connection.unsafe().closeForcibly();
        return 0;
      }
      connections.add(connection);
      transports.tune(connection);
      return count;
    }
  }
}
