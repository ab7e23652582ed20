// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.net.DialOrder;
import dev.hearsay.pki.TlsName;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NegotiationType;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.ChannelOutboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.ChannelPromise;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioSocketChannel;
import io.grpc.netty.shaded.io.netty.handler.ssl.DelegatingSslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandler;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;

/**
 * A factory for the gRPC channels that this node uses to call remote nodes.
 *
 * @param transports the shared threads
 * @param proxy the proxy for all hosts that are not on its exception list
 * @param connectTimeout the total time allowed for connecting, across all addresses of a host
 * @param keepaliveInterval the idle time after which a keepalive ping is sent
 * @param keepaliveTimeout how long to wait for the response to a keepalive ping
 * @param sizes the limits on received messages and flow control windows
 * @param security the configured mode, which is used to explain failures
 */
record ClientChannels(
    GrpcTransports transports,
    HttpsProxy proxy,
    Duration connectTimeout,
    Duration keepaliveInterval,
    Duration keepaliveTimeout,
    GrpcLimits.Sizes sizes,
    TransportSecurity security) {

  /** The initial window of a shared connection's streams, which usually carry only a header. */
  private static final int SHARED_STREAM_WINDOW = 32 * 1024;

  /** A gRPC channel, and the progress of its attempt to connect. */
  record Channel(ManagedChannel grpc, ConnectProgress progress) {}

  /**
   * Creates a gRPC channel without connecting it.
   *
   * @param tls the TLS context, or {@code null} for plaintext
   * @throws IllegalArgumentException if the endpoint is not dialable or not a valid host name, or
   *     if its proxy address is malformed
   */
  Channel newChannel(Endpoint endpoint, @Nullable SslContext tls, DialOrder order) {
    return newChannel(endpoint, tls, order, sizes.window(), transports::tune);
  }

  /**
   * Creates a gRPC channel to an orderer.
   *
   * @param isShared whether the channel has many independent streams. Their windows start small, so
   *     a stream that is canceled early wastes few bytes
   * @param onRead runs whenever bytes arrive
   */
  Channel newOrdererChannel(
      Endpoint endpoint, @Nullable SslContext tls, boolean isShared, Runnable onRead) {
    int window = isShared ? Math.min(sizes.window(), SHARED_STREAM_WINDOW) : sizes.window();
    Consumer<NioSocketChannel> tuning = isShared ? transports::tuneShared : transports::tune;
    return newChannel(
        endpoint,
        tls,
        DialOrder.AS_RESOLVED,
        window,
        tuning.andThen(socket -> socket.pipeline().addFirst(new ReadObserver(onRead))));
  }

  /** Creates a gRPC channel whose TLS handshake may take as long as its calls wait. */
  ManagedChannel newTrialChannel(Endpoint endpoint, @Nullable SslContext tls) {
    return newChannel(
            endpoint,
            tls,
            DialOrder.AS_RESOLVED,
            sizes.window(),
            socket -> socket.pipeline().addFirst(new NoHandshakeTimeout()))
        .grpc();
  }

  /**
   * Disables Netty's ten-second timeout for TLS handshakes, for which gRPC has no option. Netty
   * starts that timer right after it has written the ClientHello.
   */
  static final class NoHandshakeTimeout extends ChannelOutboundHandlerAdapter {
    @Override
    public void write(ChannelHandlerContext context, Object bytes, ChannelPromise promise) {
      SslHandler tls = context.pipeline().get(SslHandler.class);
      if (tls != null) {
        tls.setHandshakeTimeoutMillis(0);
      }
      var _ = context.write(bytes, promise);
    }
  }

  private static final class ReadObserver extends ChannelInboundHandlerAdapter {
    private final Runnable onRead;

    ReadObserver(Runnable onRead) {
      this.onRead = onRead;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
      onRead.run();
      context.fireChannelRead(bytes);
    }
  }

  @SuppressWarnings("deprecation") // The replacement API sets a process-wide resolver.
  private Channel newChannel(
      Endpoint endpoint,
      @Nullable SslContext tls,
      DialOrder order,
      int window,
      Consumer<NioSocketChannel> tuning) {
    EndpointResolver resolver =
        new EndpointResolver(endpoint, proxy, transports, connectTimeout, order);
    ConnectProgress progress =
        new ConnectProgress(resolver, transports.silentAddresses(), connectTimeout);
    NettyChannelBuilder builder =
        NettyChannelBuilder.forTarget(endpoint.text()).nameResolverFactory(resolver.factory());
    if (tls == null) {
      String remedy = security instanceof TransportSecurity.Plaintext plain ? plain.remedy() : "";
      builder.usePlaintext().intercept(new PlaintextHint(remedy));
    } else {
      builder.negotiationType(NegotiationType.TLS).sslContext(withServerName(tls, endpoint));
    }
    ManagedChannel channel =
        builder
            .channelFactory(() -> newSocket(progress, tuning))
            .eventLoopGroup(transports.eventLoops())
            .directExecutor()
            .offloadExecutor(transports.blocking())
            .proxyDetector(target -> null) // The resolver handles the proxy.
            .disableServiceConfigLookUp()
            .disableRetry()
            .flowControlWindow(window)
            .maxInboundMessageSize(sizes.receive())
            .keepAliveTime(keepaliveInterval.toNanos(), TimeUnit.NANOSECONDS)
            .keepAliveTimeout(keepaliveTimeout.toNanos(), TimeUnit.NANOSECONDS)
            .keepAliveWithoutCalls(true)
            .build();
    return new Channel(channel, progress);
  }

  private static SslContext withServerName(SslContext tls, Endpoint server) {
    return new DelegatingSslContext(tls) {
      @Override
      protected void initEngine(SSLEngine engine) {
        SSLParameters parameters = engine.getSSLParameters();
        TlsName.indicate(server.host(), parameters);
        engine.setSSLParameters(parameters);
      }
    };
  }

  private static NioSocketChannel newSocket(
      ConnectProgress progress, Consumer<NioSocketChannel> tuning) {
    NioSocketChannel socket = new NioSocketChannel();
    progress.watch(socket);
    tuning.accept(socket);
    return socket;
  }
}
