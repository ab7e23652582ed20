// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import dev.hearsay.crypto.generate.GeneratedNetwork.Member;
import dev.hearsay.wire.gossip.Empty;
import dev.hearsay.wire.gossip.GossipGrpc;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslProvider;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Opens gRPC channels with the TLS certificate of a member. */
final class GrpcChannels {
  private static final int TIMEOUT_SECONDS = 20;

  private GrpcChannels() {}

  /** Whether a server responds to a ping. */
  static boolean respondsToPing(int port, Path tlsRoot, Member from) {
    ManagedChannel channel = to(port, tlsRoot, from).build();
    try {
      ping(channel);
      return true;
    } catch (StatusRuntimeException noResponse) {
      return false;
    } finally {
      channel.shutdownNow();
    }
  }

  /** Sends a ping and returns the response. */
  static Empty ping(ManagedChannel channel) {
    return GossipGrpc.newBlockingStub(channel)
        .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS)
        .ping(Empty.getDefaultInstance());
  }

  /** Completes {@code result} with a stream's first response, or fails it if there is none. */
  static <T> StreamObserver<T> firstResponse(CompletableFuture<T> result) {
    return new StreamObserver<>() {
      @Override
      public void onNext(T response) {
        result.complete(response);
      }

      @Override
      public void onError(Throwable failure) {
        result.completeExceptionally(failure);
      }

      @Override
      public void onCompleted() {
        result.completeExceptionally(new IllegalStateException("no response"));
      }
    };
  }

  /**
   * A channel to a port of this machine that trusts {@code tlsRoot}. It has the JDK's TLS, which
   * accepts servers with Ed25519 certificates.
   */
  static NettyChannelBuilder to(int port, Path tlsRoot, Member from) {
    Path tls = from.tlsFolder();
    String role = Files.exists(tls.resolve("client.crt")) ? "client" : "server";
    SslContextBuilder context =
        SslContextBuilder.forClient()
            .keyManager(tls.resolve(role + ".crt").toFile(), tls.resolve(role + ".key").toFile())
            .trustManager(tlsRoot.toFile());
    try {
      return NettyChannelBuilder.forAddress("127.0.0.1", port)
          .sslContext(GrpcSslContexts.configure(context, SslProvider.JDK).build());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
