// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc.spring;

import java.lang.invoke.MethodHandles;
import java.lang.reflect.Proxy;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;

/** Rejects the customizers of Spring's gRPC servers, or of its clients, that Spring would skip. */
final class CustomizerCheck implements BeanPostProcessor {

  /**
   * The class names for servers or for clients. The application may lack any of these classes.
   *
   * @param customizer the customizers' interface, whose type argument is a builder
   * @param builder the builder of the unshaded Netty
   * @param factory the bean that uses that builder
   * @param shadedFactory the bean that replaces {@code factory} if the shaded Netty is present
   */
  record Side(String customizer, String builder, String factory, String shadedFactory) {}

  private final Side side;
  private final ConfigurableListableBeanFactory beans;
  private final Class<?> customizer;

  private CustomizerCheck(Side side, ConfigurableListableBeanFactory beans) {
    this.side = side;
    this.beans = beans;
    this.customizer = load(side.customizer());
  }

  /** Checks the application's customizers as they are created, if it has the unshaded Netty. */
  static void install(Side side, ConfigurableListableBeanFactory beans) {
    if (Stream.of(side.customizer(), side.builder(), side.factory(), side.shadedFactory())
        .allMatch(name -> ClassUtils.isPresent(name, beans.getBeanClassLoader()))) {
      beans.addBeanPostProcessor(new CustomizerCheck(side, beans));
    }
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    if (!customizer.isInstance(bean) || !hasBean(side.shadedFactory()) || hasBean(side.factory())) {
      return bean;
    }
    boolean isLambda = bean.getClass().isHidden();
    ResolvableType type =
        isLambda && beans.containsBeanDefinition(name)
            ? beans.getMergedBeanDefinition(name).getResolvableType()
            : ResolvableType.forInstance(bean);
    if (load(side.builder()).equals(type.as(customizer).resolveGeneric(0))) {
      throw skipped(name);
    }
    return isLambda ? failingIfSkipped(bean, name) : bean;
  }

  /**
   * A bean's declaration may hide a lambda's type. Spring then calls the lambda, and ignores the
   * failed cast.
   */
  private Object failingIfSkipped(Object lambda, String name) {
    return Proxy.newProxyInstance(
        beans.getBeanClassLoader(),
        lambda.getClass().getInterfaces(),
        (proxy, method, arguments) -> {
          try {
            return MethodHandles.publicLookup()
                .unreflect(method)
                .bindTo(lambda)
                .invokeWithArguments(arguments);
          } catch (ClassCastException failed) {
            String message = String.valueOf(failed.getMessage());
            throw message.contains(" " + side.builder()) && message.contains(".shaded.")
                ? skipped(name)
                : failed;
          }
        });
  }

  private IllegalStateException skipped(String name) {
    return new IllegalStateException(
        "Spring would skip the gRPC customizer '%s', because it is declared for %s and Hearsay makes Spring use the shaded Netty; declare the customizer for any builder, or for io.grpc.netty.shaded.%2$s"
            .formatted(name, side.builder()));
  }

  private boolean hasBean(String type) {
    return beans.getBeanNamesForType(
                load(type), /* includeNonSingletons= */ true, /* allowEagerInit= */ false)
            .length
        > 0;
  }

  private Class<?> load(String name) {
    return ClassUtils.resolveClassName(name, beans.getBeanClassLoader());
  }
}
