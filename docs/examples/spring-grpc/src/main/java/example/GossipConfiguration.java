// SPDX-License-Identifier: Apache-2.0
package example;

import dev.hearsay.bootstrap.embed.EmbeddedNode;
import dev.hearsay.bootstrap.embed.NodeBuilder;
import dev.hearsay.grpc.GossipGrpcService;
import io.grpc.ServerBuilder;
import java.nio.file.Path;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.grpc.server.ServerBuilderCustomizer;

/** Runs a node on Spring's gRPC server. */
@Configuration
class GossipConfiguration {
  private final NodeBuilder builder;
  private final GossipGrpcService service;

  GossipConfiguration(@Value("${gossip.directory}") String directory) {
    builder = EmbeddedNode.member("Org1MSP", Path.of(directory));
    service = builder.grpcService();
  }

  @Bean
  <T extends ServerBuilder<T>> ServerBuilderCustomizer<T> gossipService() {
    return server -> service.addTo(server).maxInboundMessageSize(100 << 20);
  }

  @Bean
  EmbeddedNode node(@Value("${gossip.endpoint}") String endpoint) {
    return builder.endpoint(endpoint).start();
  }

  @Bean
  ApplicationListener<ContextClosedEvent> closeNodeFirst(
      ApplicationContext context, EmbeddedNode node) {
    return event -> {
      if (event.getApplicationContext() == context) { // Child contexts send this event too.
        node.close();
      }
    };
  }
}
