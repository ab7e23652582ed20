// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import dev.hearsay.domain.id.Endpoint;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioServerSocketChannel;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioSocketChannel;
import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;

/** A gRPC client and server that exchange raw bytes, to send invalid messages. */
final class RawGrpcPeer implements AutoCloseable {

  private static final MethodDescriptor<byte[], byte[]> STREAM =
      RawMethods.of(
          GossipMethods.STREAM.getFullMethodName(), MethodDescriptor.MethodType.BIDI_STREAMING);
  private static final MethodDescriptor<byte[], byte[]> PING =
      RawMethods.of(GossipMethods.PING.getFullMethodName(), MethodDescriptor.MethodType.UNARY);

  private static final String THREAD_NAME = "raw-peer";
  private static final EventLoopGroup LOOP =
      new MultiThreadIoEventLoopGroup(
          1, new DefaultThreadFactory(THREAD_NAME, true), NioIoHandler.newFactory());

  private final List<ManagedChannel> channels = new ArrayList<>();
  private final List<Server> servers = new ArrayList<>();

  /** Returns whether a thread belongs to a raw peer, whose log is not the node's. */
  static boolean owns(Thread thread) {
    return thread.getName().startsWith(THREAD_NAME);
  }

  /** Opens a stream to a node without TLS. */
  ClientCall<byte[], byte[]> stream(Endpoint endpoint) {
    return stream(endpoint, CallOptions.DEFAULT);
  }

  /** Opens a stream to a node without TLS, with call options. */
  ClientCall<byte[], byte[]> stream(Endpoint endpoint, CallOptions options) {
    return stream(
        NettyChannelBuilder.forAddress(endpoint.host(), endpoint.port())
            .eventLoopGroup(LOOP)
            .channelType(NioSocketChannel.class)
            .usePlaintext()
            .build(),
        options);
  }

  /** Opens a stream on a channel, which is closed with this peer. */
  ClientCall<byte[], byte[]> stream(ManagedChannel channel) {
    return stream(channel, CallOptions.DEFAULT);
  }

  private ClientCall<byte[], byte[]> stream(ManagedChannel channel, CallOptions options) {
    channels.add(channel);
    ClientCall<byte[], byte[]> call = channel.newCall(STREAM, options);
    call.start(new ClientCall.Listener<>() {}, new Metadata());
    return call;
  }

  /** Starts a server that answers pings, and handles streams with {@code onStream}. */
  Endpoint serve(ServerCallHandler<byte[], byte[]> onStream) {
    return serve(RawGrpcPeer::answerPing, onStream);
  }

  /** Starts a server with these handlers. */
  Endpoint serve(
      ServerCallHandler<byte[], byte[]> onPing, ServerCallHandler<byte[], byte[]> onStream) {
    Server server =
        NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
            .bossEventLoopGroup(LOOP)
            .workerEventLoopGroup(LOOP)
            .channelType(NioServerSocketChannel.class)
            .directExecutor()
            .addService(
                ServerServiceDefinition.builder(GossipMethods.SERVICE)
                    .addMethod(PING, onPing)
                    .addMethod(STREAM, onStream)
                    .build())
            .build();
    servers.add(server);
    try {
      return Endpoint.of(TestNodes.HOST, server.start().getPort());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static ServerCall.Listener<byte[]> answerPing(
      ServerCall<byte[], byte[]> call, Metadata headers) {
    call.request(2);
    return new ServerCall.Listener<>() {
      @Override
      public void onHalfClose() {
        call.sendHeaders(new Metadata());
        call.sendMessage(new byte[0]);
        call.close(Status.OK, new Metadata());
      }
    };
  }

  /** Accepts a stream and sends {@code message}. */
  static ServerCallHandler<byte[], byte[]> sending(byte[] message) {
    return (call, headers) -> {
      call.sendHeaders(new Metadata());
      call.sendMessage(message);
      return new ServerCall.Listener<>() {};
    };
  }

  /** Accepts a call and sends nothing. */
  static ServerCall.Listener<byte[]> silent(ServerCall<byte[], byte[]> call, Metadata headers) {
    return new ServerCall.Listener<>() {};
  }

  @Override
  public void close() {
    channels.forEach(ManagedChannel::shutdownNow);
    servers.forEach(Server::shutdownNow);
  }
}
