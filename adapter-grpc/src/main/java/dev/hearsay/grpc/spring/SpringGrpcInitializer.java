// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc.spring;

import java.util.List;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Stops a Spring gRPC application that would silently lose a customizer, such as a token check.
 * Spring prefers the shaded Netty, which this adapter brings in, to its own Netty. It then skips
 * every customizer that is declared for the other Netty's builders.
 */
public final class SpringGrpcInitializer
    implements ApplicationContextInitializer<ConfigurableApplicationContext> {
  private static final List<CustomizerCheck.Side> SIDES =
      List.of(
          new CustomizerCheck.Side(
              "org.springframework.grpc.server.ServerBuilderCustomizer",
              "io.grpc.netty.NettyServerBuilder",
              "org.springframework.grpc.server.NettyGrpcServerFactory",
              "org.springframework.grpc.server.ShadedNettyGrpcServerFactory"),
          new CustomizerCheck.Side(
              "org.springframework.grpc.client.GrpcChannelBuilderCustomizer",
              "io.grpc.netty.NettyChannelBuilder",
              "org.springframework.grpc.client.NettyGrpcChannelFactory",
              "org.springframework.grpc.client.ShadedNettyGrpcChannelFactory"));

  /** Creates the initializer, which {@code META-INF/spring.factories} lists. */
  public SpringGrpcInitializer() {}

  @Override
  public void initialize(ConfigurableApplicationContext context) {
    context.addBeanFactoryPostProcessor(
        beans -> SIDES.forEach(side -> CustomizerCheck.install(side, beans)));
  }
}
