// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.plugin;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.crypto.SignatureAlgorithmProvider;
import dev.hearsay.domain.provider.AdapterProvider;
import dev.hearsay.domain.provider.ConfiguredNode;
import dev.hearsay.domain.provider.CryptoProvider;
import dev.hearsay.domain.provider.NamedProvider;
import java.io.UncheckedIOException;
import java.net.URLClassLoader;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Loads adapter providers from the JARs in {@link PluginPath} and from the examples bundled with
 * Hearsay. JARs are not opened until a lookup needs them. Thread-safe.
 *
 * <p>All plugins share one class loader. If a class exists in both a plugin and Hearsay, Hearsay's
 * version is used.
 */
public final class Plugins {
  private static final Plugins INSTALLED = new Plugins(PluginPath.defaults());

  /**
   * The service interfaces for crypto plugins. A lookup searches both of them, so a provider is
   * found regardless of which one its JAR declares.
   */
  private static final List<Class<? extends NamedProvider>> CRYPTO =
      List.of(CryptoProvider.class, SignatureAlgorithmProvider.class);

  private final PluginPath path;
  private volatile @Nullable ClassLoader loader;

  Plugins(PluginPath path) {
    this.path = path;
  }

  /** Returns the installed plugins. */
  static Plugins installed() {
    return INSTALLED;
  }

  /**
   * Finds the provider with the given name. An installed plugin takes precedence over a provider
   * that is bundled with Hearsay, so a plugin keeps working if a later release bundles its name.
   *
   * @param option the key or option that specified the name, for error messages
   * @throws SetupException if several providers have this name, or a plugin cannot be loaded
   */
  <P extends NamedProvider> Optional<P> find(String option, Class<P> type, String name) {
    List<P> named =
        all(type).stream().filter(each -> canonical(each.name()).equals(canonical(name))).toList();
    List<P> installed =
        named.stream().filter(each -> loader().equals(each.getClass().getClassLoader())).toList();
    List<P> found = installed.isEmpty() ? named : installed;
    if (found.size() > 1) {
      throw new SetupException(
          "%s: '%s' is provided by %s; remove one of their JARs"
              .formatted(
                  option,
                  name,
                  found.stream()
                      .map(each -> each.getClass().getName())
                      .collect(Collectors.joining(" and "))));
    }
    return found.stream().findFirst();
  }

  /**
   * Returns the canonical form of a name, for use in comparisons. The CLI compares enum constants
   * in the same way.
   */
  static String canonical(String name) {
    return name.toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Returns advice on where to put {@code jar}, for an error message. */
  String advice(String jar) {
    return path.advice(jar);
  }

  /**
   * Returns all providers of one type.
   *
   * @throws SetupException if a plugin cannot be loaded
   */
  <P extends NamedProvider> List<P> all(Class<P> type) {
    Map<Class<?>, P> all = new LinkedHashMap<>();
    try {
      for (Class<? extends NamedProvider> service :
          CRYPTO.contains(type) ? CRYPTO : List.of(type)) {
        for (NamedProvider found : ServiceLoader.load(service, loader())) {
          if (type.isInstance(found)) {
            all.putIfAbsent(found.getClass(), type.cast(found));
          }
        }
      }
    } catch (ServiceConfigurationError | LinkageError broken) {
      Throwable reason = broken.getCause() == null ? broken : broken.getCause();
      throw new SetupException(
          "a plugin cannot be loaded: %s (%s); fix or remove its JAR"
              .formatted(broken.getMessage(), reason),
          broken);
    }
    return List.copyOf(all.values());
  }

  private ClassLoader loader() {
    ClassLoader known = loader;
    if (known == null) {
      known = new URLClassLoader("plugins", path.urls(), Plugins.class.getClassLoader());
      loader = known;
    }
    return known;
  }

  /**
   * Creates an adapter.
   *
   * @throws SetupException if the adapter cannot be used with this configuration, or a class that
   *     it needs is missing
   * @throws dev.hearsay.domain.port.CommException if the provider reports such a problem as a
   *     transport error
   */
  public static <T> T create(AdapterProvider<T> provider, ConfiguredNode node) {
    return create(provider, () -> provider.create(node));
  }

  /**
   * Creates an object like {@link #create(AdapterProvider, ConfiguredNode)}, for any kind of
   * provider.
   */
  static <T> T create(NamedProvider provider, Supplier<T> creation) {
    Thread thread = Thread.currentThread();
    ClassLoader former = thread.getContextClassLoader();
    // Many libraries use the context class loader to find their own plugins.
    thread.setContextClassLoader(provider.getClass().getClassLoader());
    try {
      return creation.get();
    } catch (IllegalArgumentException | UncheckedIOException unusable) {
      throw new SetupException(
          "%s cannot be used: %s".formatted(provider.name(), unusable.getMessage()), unusable);
    } catch (LinkageError incomplete) {
      throw new SetupException(
          "%s cannot be loaded (%s): put the JARs that it depends on next to its own JAR"
              .formatted(provider.name(), incomplete),
          incomplete);
    } finally {
      thread.setContextClassLoader(former);
    }
  }
}
