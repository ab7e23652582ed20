// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.gossip;

import com.google.inject.Injector;
import com.google.inject.TypeLiteral;
import com.google.inject.spi.HasDependencies;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.provider.CryptoAdapter;
import dev.hearsay.domain.provider.TransportAdapter;
import java.lang.reflect.ParameterizedType;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds an application's bindings of ports that have no effect. Guice accepts a binding of any
 * type, whether or not anything injects that type.
 */
@InternalApi
public final class UnusedBindings {
  /** Matches the source of a binding in one of Hearsay's modules, which a node need not use. */
  private static final Pattern BUILT_IN =
      Pattern.compile("dev\\.hearsay\\.bootstrap\\.(?:gossip|wiring)\\.\\w{1,40}Module\\.");

  private UnusedBindings() {}

  /** Returns the names of the unused ports, followed by advice, or empty if there are none. */
  public static Optional<String> in(Injector injector) {
    Set<Class<?>> injected =
        injector.getAllBindings().values().stream()
            .filter(HasDependencies.class::isInstance)
            .flatMap(binding -> ((HasDependencies) binding).getDependencies().stream())
            .map(dependency -> rawType(dependency.getKey().getTypeLiteral()))
            .collect(Collectors.toSet());
    Stream<Class<?>> unused =
        injector.getBindings().values().stream()
            .filter(binding -> binding.getKey().getAnnotationType() == null)
            .filter(binding -> !BUILT_IN.matcher(binding.getSource().toString()).find())
            .<Class<?>>map(binding -> binding.getKey().getTypeLiteral().getRawType())
            .filter(type -> !injected.contains(type));
    return Optional.of(portNames(unused))
        .filter(names -> !names.isEmpty())
        .map(names ->
            "%s; bind one of %s instead, or add a qualifier such as @Named if only the application uses the binding"
                .formatted(names, portNames(injected.stream())));
  }

  private static String portNames(Stream<Class<?>> types) {
    return types
        .filter(UnusedBindings::isDrivenPort)
        .map(Class::getSimpleName)
        .sorted()
        .collect(Collectors.joining(", "));
  }

  private static boolean isDrivenPort(Class<?> type) {
    boolean isExtensible = type.isInterface() && !type.isSealed();
    return type.getName().startsWith("dev.hearsay.")
        && !type.getName().startsWith("dev.hearsay.bootstrap.")
        && (isExtensible || type == CryptoAdapter.class || type == TransportAdapter.class)
        && !type.isAssignableFrom(GossipService.class);
  }

  /** Looks through {@code Optional} and {@code Provider}. */
  private static Class<?> rawType(TypeLiteral<?> type) {
    Class<?> raw = type.getRawType();
    boolean isIndirect =
        raw == Optional.class || jakarta.inject.Provider.class.isAssignableFrom(raw);
    return isIndirect && type.getType() instanceof ParameterizedType generic
        ? rawType(TypeLiteral.get(generic.getActualTypeArguments()[0]))
        : raw;
  }
}
