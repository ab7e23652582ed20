// SPDX-License-Identifier: Apache-2.0
package example;

import io.grpc.BindableService;
import io.grpc.Metadata;
import io.grpc.ServerBuilder;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.protobuf.services.HealthStatusManager;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.grpc.server.ServerBuilderCustomizer;

/** A gRPC application that checks tokens. {@link GossipConfiguration} adds a node to its server. */
@SpringBootApplication
public class Application {
  static final Metadata.Key<String> TOKEN =
      Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

  /** Starts Spring, which starts the server and the node. */
  public static void main(String[] args) {
    SpringApplication.run(Application.class, args);
  }

  /** Stands in for the application's own services. */
  @Bean
  BindableService service() {
    return new HealthStatusManager().getHealthService();
  }

  /** Spring would skip a customizer for {@code io.grpc.netty.NettyServerBuilder}. */
  @Bean
  <T extends ServerBuilder<T>> ServerBuilderCustomizer<T> tokenCheck(
      @Value("${token}") String token) {
    return server -> server.intercept(new TokenCheck(token));
  }

  private record TokenCheck(String token) implements ServerInterceptor {
    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
        ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
      // Peers send no token. The node authenticates them itself.
      boolean isGossip = "gossip.Gossip".equals(call.getMethodDescriptor().getServiceName());
      if (isGossip || isValid(headers.get(TOKEN))) {
        return next.startCall(call, headers);
      }
      call.close(Status.UNAUTHENTICATED, new Metadata());
      return new ServerCall.Listener<>() {};
    }

    private boolean isValid(String sent) {
      return sent != null
          && MessageDigest.isEqual(
              sent.getBytes(StandardCharsets.UTF_8), token.getBytes(StandardCharsets.UTF_8));
    }
  }
}
