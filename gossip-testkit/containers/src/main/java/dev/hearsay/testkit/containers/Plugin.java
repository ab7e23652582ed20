// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import dev.hearsay.crypto.SignatureAlgorithmProvider;
import dev.hearsay.crypto.generate.KeyAlgorithm;
import dev.hearsay.crypto.signature.SignatureAlgorithm;
import dev.hearsay.domain.provider.CryptoProvider;
import dev.hearsay.domain.provider.MetricsProvider;
import dev.hearsay.domain.provider.NamedProvider;
import dev.hearsay.domain.provider.TransientStoreProvider;
import dev.hearsay.domain.provider.TransportProvider;
import dev.hearsay.domain.routing.StrategyProvider;
import java.lang.reflect.InvocationTargetException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * An adapter provider from the test's class path.
 *
 * @param provider an instance for use in the test process; each container creates its own
 */
record Plugin(NamedProvider provider) {

  /** The kinds of adapters that a node selects by name. */
  enum Kind {
    CRYPTO(CryptoProvider.class, "CORE_HEARSAY_CRYPTO"),
    TRANSPORT(TransportProvider.class, "CORE_HEARSAY_TRANSPORT"),
    STRATEGY(StrategyProvider.class, "CORE_HEARSAY_DISSEMINATION"),
    TRANSIENT_STORE(TransientStoreProvider.class, "CORE_HEARSAY_TRANSIENTSTORE"),
    METRICS(MetricsProvider.class, "CORE_HEARSAY_METRICS");

    final Class<? extends NamedProvider> service;
    final String variable;

    Kind(Class<? extends NamedProvider> service, String variable) {
      this.service = service;
      this.variable = variable;
    }
  }

  /**
   * Creates the provider in the same way as a node does.
   *
   * @throws IllegalArgumentException if a node could not load the class as a plugin
   */
  static Plugin of(Class<? extends NamedProvider> type) {
    Plugin plugin = new Plugin(instanceOf(type));
    if (plugin.kinds().isEmpty()) {
      throw new IllegalArgumentException(
          "%s is not a plugin: implement one of %s"
              .formatted(
                  type.getName(),
                  Stream.of(Kind.values()).map(kind -> kind.service.getSimpleName()).toList()));
    }
    return plugin;
  }

  private static NamedProvider instanceOf(Class<? extends NamedProvider> type) {
    try {
      return type.getConstructor().newInstance();
    } catch (InvocationTargetException e) {
      throw new IllegalArgumentException("the constructor of " + type.getName() + " failed", e);
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException(
          type.getName()
              + " is not a plugin: it must be a public class with a public no-argument constructor",
          e);
    }
  }

  List<Kind> kinds() {
    return Stream.of(Kind.values()).filter(kind -> kind.service.isInstance(provider)).toList();
  }

  /** Returns the algorithm of the identity keys that a crypto plugin expects. */
  Optional<SignatureAlgorithm> algorithm() {
    return switch (provider) {
      case SignatureAlgorithmProvider own -> Optional.of(own.algorithm());
      case CryptoProvider crypto ->
          Optional.of(KeyAlgorithm.parse(crypto.name(), crypto.keyAlgorithm()).algorithm());
      default -> Optional.empty();
    };
  }

  /**
   * Returns the environment variables that select plugins. A node has any number of metrics
   * plugins; for the other kinds, the last plugin wins.
   */
  static Map<String, String> selection(List<Plugin> plugins) {
    Map<String, String> variables = new TreeMap<>();
    for (Plugin plugin : plugins) {
      for (Kind kind : plugin.kinds()) {
        variables.merge(
            kind.variable,
            plugin.provider().name(),
            (earlier, later) -> kind == Kind.METRICS ? earlier + " " + later : later);
      }
    }
    return variables;
  }
}
