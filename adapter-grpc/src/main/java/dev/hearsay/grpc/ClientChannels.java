// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.net.DialOrder;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NegotiationType;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioSocketChannel;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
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
 */
record ClientChannels(
    GrpcTransports transports,
    HttpsProxy proxy,
    Duration connectTimeout,
    Duration keepaliveInterval,
    Duration keepaliveTimeout,
    GrpcLimits.Sizes sizes) {

  /**
   * Creates a gRPC channel without connecting it.
   *
   * @param tls the TLS context, or {@code null} for plaintext
   * @throws IllegalArgumentException if the endpoint is not dialable or not a valid host name, or
   *     if its proxy address is malformed
   */
  @SuppressWarnings("deprecation") // The replacement API sets a process-wide resolver.
  ManagedChannel newChannel(Endpoint endpoint, @Nullable SslContext tls, DialOrder order) {
    EndpointResolver resolver =
        new EndpointResolver(endpoint, proxy, transports, connectTimeout, order);
    NettyChannelBuilder builder =
        NettyChannelBuilder.forTarget(endpoint.text()).nameResolverFactory(resolver.factory());
    if (tls == null) {
      builder.usePlaintext();
    } else {
      builder.negotiationType(NegotiationType.TLS).sslContext(tls);
    }
    return builder
        .channelFactory(() -> newSocket(resolver))
        .eventLoopGroup(transports.eventLoops())
        .directExecutor()
        .offloadExecutor(transports.blocking())
        .proxyDetector(target -> null) // The resolver handles the proxy.
        .disableServiceConfigLookUp()
        .disableRetry()
        .flowControlWindow(sizes.window())
        .maxInboundMessageSize(sizes.receive())
        .keepAliveTime(keepaliveInterval.toNanos(), TimeUnit.NANOSECONDS)
        .keepAliveTimeout(keepaliveTimeout.toNanos(), TimeUnit.NANOSECONDS)
        .keepAliveWithoutCalls(true)
        .build();
  }

  private NioSocketChannel newSocket(EndpointResolver resolver) {
    NioSocketChannel socket = resolver.newSocket();
    transports.tune(socket);
    return socket;
  }
}
