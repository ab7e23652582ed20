// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import dev.hearsay.crypto.generate.GeneratedNetwork.Member;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.wire.gossip.Empty;
import dev.hearsay.wire.gossip.GossipGrpc;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.TlsServerCredentials;
import io.grpc.stub.StreamObserver;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/**
 * Answers pings at the endpoint of a peer and rejects gossip streams. It records the time and
 * sender of each ping.
 */
final class PingServer implements AutoCloseable {
  private static final Context.Key<String> SENDER = Context.key("sender");

  private final List<Ping> pings = new CopyOnWriteArrayList<>();
  private final Server server;

  /**
   * A ping.
   *
   * @param from the subject of the TLS certificate
   */
  record Ping(String from, Instant at) {}

  PingServer(Member owner, List<Path> tlsRoots) {
    Path tls = owner.tlsFolder();
    try {
      server =
          Grpc.newServerBuilderForPort(
                  0,
                  TlsServerCredentials.newBuilder()
                      .keyManager(
                          tls.resolve("server.crt").toFile(), tls.resolve("server.key").toFile())
                      .trustManager(new ByteArrayInputStream(all(tlsRoots)))
                      .clientAuth(TlsServerCredentials.ClientAuth.REQUIRE)
                      .build())
              .addService(ServerInterceptors.intercept(new Service(), new SenderInterceptor()))
              .build()
              .start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static byte[] all(List<Path> files) throws IOException {
    List<String> texts = new ArrayList<>();
    for (Path file : files) {
      texts.add(Files.readString(file));
    }
    return String.join("", texts).getBytes(StandardCharsets.UTF_8);
  }

  /** The endpoint of the server. */
  Endpoint endpoint() {
    return Endpoint.of("127.0.0.1", server.getPort());
  }

  /** The times after {@code since} at which the peer with this name has sent pings. */
  List<Instant> pingsFrom(String name, Instant since) {
    return pings.stream()
        .filter(ping -> ping.from().contains("CN=" + name))
        .map(Ping::at)
        .filter(since::isBefore)
        .toList();
  }

  @Override
  public void close() {
    server.shutdownNow();
  }

  private final class Service extends GossipGrpc.GossipImplBase {
    @Override
    public void ping(Empty request, StreamObserver<Empty> response) {
      pings.add(new Ping(SENDER.get(), Instant.now()));
      response.onNext(Empty.getDefaultInstance());
      response.onCompleted();
    }
  }

  /** Passes the subject of the client certificate to the service. */
  private static final class SenderInterceptor implements ServerInterceptor {
    @Override
    public <A, B> ServerCall.Listener<A> interceptCall(
        ServerCall<A, B> call, Metadata headers, ServerCallHandler<A, B> next) {
      return Contexts.interceptCall(
          Context.current().withValue(SENDER, subject(call)), call, headers, next);
    }

    private static String subject(ServerCall<?, ?> call) {
      SSLSession session =
          Objects.requireNonNull(call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION));
      try {
        return session.getPeerPrincipal().getName();
      } catch (SSLPeerUnverifiedException e) {
        throw new IllegalStateException(e);
      }
    }
  }
}
