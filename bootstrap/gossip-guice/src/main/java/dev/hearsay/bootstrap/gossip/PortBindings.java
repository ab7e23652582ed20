// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.gossip;

import com.google.inject.Binding;
import com.google.inject.Injector;
import com.google.inject.TypeLiteral;
import com.google.inject.spi.HasDependencies;
import com.google.inject.spi.LinkedKeyBinding;
import dev.hearsay.application.base.Wrappers;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.port.ListenerGroup;
import dev.hearsay.domain.provider.CryptoAdapter;
import dev.hearsay.domain.provider.TransportAdapter;
import java.lang.reflect.ParameterizedType;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Inspects an injector for bindings of ports that would have no effect. Guice accepts a binding of
 * any type, whether or not anything injects that type.
 */
@InternalApi
public final class PortBindings {
  private static final TypeLiteral<Set<GossipMetrics>> LISTENERS = new TypeLiteral<>() {};

  private final Injector injector;

  /** Creates the inspection of an injector that has a {@link ServiceModule}. */
  public PortBindings(Injector injector) {
    this.injector = injector;
  }

  /**
   * Returns the ports that are bound but never injected, followed by advice, or empty if there are
   * none.
   *
   * @param expected the ports that Hearsay's own modules bind even if the node does not need them
   */
  public Optional<String> unused(Class<?>... expected) {
    Set<Class<?>> injected =
        injector.getAllBindings().values().stream()
            .flatMap(PortBindings::dependencies)
            .map(PortBindings::rawType)
            .collect(Collectors.toSet());
    List<Class<?>> unused =
        injector.getBindings().keySet().stream()
            .filter(key -> key.getAnnotationType() == null)
            .<Class<?>>map(key -> key.getTypeLiteral().getRawType())
            .filter(type -> !injected.contains(type) && !List.of(expected).contains(type))
            .toList();
    return Optional.of(portNames(unused))
        .filter(names -> !names.isEmpty())
        .map(names ->
            "%s; bind one of %s instead, or add a qualifier such as @Named if only the application uses the binding"
                .formatted(names, portNames(injected)));
  }

  private static String portNames(Collection<Class<?>> types) {
    return types.stream()
        .filter(PortBindings::isDrivenPort)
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

  /**
   * Returns the listeners that get no events from the binding of {@link GossipMetrics}. The binding
   * reaches a listener if it injects that listener or the whole set, or is a group that contains
   * it.
   */
  public List<GossipMetrics> notReachedBy(GossipMetrics bound, Set<GossipMetrics> listeners) {
    Binding<?> binding = injector.getBinding(GossipMetrics.class);
    while (binding instanceof LinkedKeyBinding<?> link) {
      binding = injector.getBinding(link.getLinkedKey());
    }
    List<TypeLiteral<?>> injected = dependencies(binding).toList();
    return listeners.stream()
        .filter(listener -> !injected.contains(LISTENERS))
        .filter(
            listener -> injected.stream().noneMatch(type -> rawType(type) == listener.getClass()))
        .filter(listener ->
            ListenerGroup.membersOf(bound).stream()
                .noneMatch(
                    member -> Wrappers.layers(GossipMetrics.class, member).contains(listener)))
        .toList();
  }

  private static Stream<TypeLiteral<?>> dependencies(Binding<?> binding) {
    return binding instanceof HasDependencies user
        ? user.getDependencies().stream().map(dependency -> dependency.getKey().getTypeLiteral())
        : Stream.empty();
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
