// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc.spring;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;

/** Uses stand-ins for Spring gRPC's types. The example {@code spring-grpc} tests the real ones. */
class CustomizerCheckTest {
  /** A customizer of any builder. */
  public interface Customizer<T> {
    void customize(T builder);
  }

  static final class Factory {}

  static final class ShadedFactory {}

  static final class Builder {}

  static final class TokenCheck implements Customizer<Builder> {
    @Override
    public void customize(Builder builder) {}
  }

  static final class WithLambda {
    @Bean
    Customizer<Builder> tokenCheck() {
      return builder -> {};
    }
  }

  static final class WithClass {
    @Bean
    Object tokenCheck() {
      return new TokenCheck();
    }
  }

  static final class WithHiddenType {
    @Bean
    Customizer<?> tokenCheck() {
      return (Customizer<Builder>) builder -> {};
    }

    @Bean
    Customizer<NettyServerBuilder> limit() {
      return builder -> builder.maxInboundMessageSize(-1);
    }
  }

  private static AnnotationConfigApplicationContext start(Class<?>... beans) {
    var side =
        new CustomizerCheck.Side(
            Customizer.class.getName(),
            Builder.class.getName(),
            Factory.class.getName(),
            ShadedFactory.class.getName());
    var context = new AnnotationConfigApplicationContext();
    context.addBeanFactoryPostProcessor(factory -> CustomizerCheck.install(side, factory));
    context.register(beans);
    context.refresh();
    return context;
  }

  @ParameterizedTest
  @ValueSource(classes = {WithLambda.class, WithClass.class})
  void applicationStopsOnlyIfItWouldLoseTheCustomizer(Class<?> application) {
    assertThatThrownBy(() -> start(application, ShadedFactory.class))
        .hasStackTraceContaining("would skip the gRPC customizer 'tokenCheck'");

    start(application).close();
    start(application, ShadedFactory.class, Factory.class).close();
  }

  @Test
  @SuppressWarnings("unchecked") // Spring makes the same unchecked call.
  void lambdaWithAHiddenTypeFailsWhenItIsApplied() {
    NettyServerBuilder shaded = NettyServerBuilder.forPort(0);
    try (var context = start(WithHiddenType.class, ShadedFactory.class)) {
      assertThatThrownBy(() -> context.getBean("tokenCheck", Customizer.class).customize(shaded))
          .hasMessageContaining("would skip the gRPC customizer 'tokenCheck'");
      assertThatThrownBy(() -> context.getBean("limit", Customizer.class).customize(shaded))
          .as("the result of a customizer that runs")
          .isInstanceOf(IllegalArgumentException.class);
    }
  }
}
