// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.cli.support;

import java.lang.reflect.Constructor;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.IFactory;

/**
 * A picocli factory that creates commands and injects the services that their public constructors
 * require. Guice could do this, but loading Guice takes longer than most commands take to run.
 */
public final class CommandFactory implements IFactory {
  private final List<Object> services;

  /**
   * Creates a factory for the given services. Each service is looked up by one of the interfaces
   * that it implements.
   */
  public CommandFactory(Object... services) {
    this.services = List.of(services);
  }

  @Override
  public <K> K create(Class<K> type) throws Exception {
    Optional<Object> service = service(type);
    if (service.isPresent()) {
      return type.cast(service.get());
    }
    for (Constructor<?> constructor : type.getConstructors()) {
      Object[] arguments =
          Stream.of(constructor.getParameterTypes())
              .flatMap(parameter -> service(parameter).stream())
              .toArray();
      if (arguments.length > 0 && arguments.length == constructor.getParameterCount()) {
        return type.cast(constructor.newInstance(arguments));
      }
    }
    return CommandLine.defaultFactory().create(type);
  }

  private Optional<Object> service(Class<?> type) {
    return services.stream()
        .filter(service -> List.of(service.getClass().getInterfaces()).contains(type))
        .findFirst();
  }
}
