// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.plugin;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.crypto.SignatureAlgorithmProvider;
import dev.hearsay.domain.provider.AdapterProvider;
import dev.hearsay.domain.provider.ConfiguredNode;
import dev.hearsay.domain.provider.CryptoProvider;
import dev.hearsay.domain.provider.NamedProvider;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLClassLoader;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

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
  private final Set<Class<?>> loggedAsDuplicate = ConcurrentHashMap.newKeySet();
  private final Set<Class<?>> loggedAsUsed = ConcurrentHashMap.newKeySet();
  private volatile @Nullable URLClassLoader loader;

  /** Holds the logger, so that a command with nothing to log does not initialize logging. */
  private static final class Lazy {
    static final Logger LOG = LoggerFactory.getLogger("hearsay.node");
  }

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
   * The first time that a plugin is found, its location is logged.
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
          "%s: '%s' is provided by %s; remove %s"
              .formatted(
                  option,
                  name,
                  found.stream()
                      .map(each -> each.getClass().getName())
                      .collect(Collectors.joining(" and ")),
                  found.stream().map(this::locationOf).collect(Collectors.joining(" or "))));
    }
    for (P each : found) {
      boolean bundled = installed.isEmpty() && each.getClass().getName().startsWith("dev.hearsay.");
      if (!bundled && loggedAsUsed.add(each.getClass())) {
        Lazy.LOG.info("using plugin '{}' from {}", each.name(), locationOf(each));
      }
    }
    return found.stream().findFirst();
  }

  private String locationOf(NamedProvider provider) {
    return PluginPath.locationsOf(provider.getClass(), loader()).getFirst();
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
   * Returns all providers of one type, and warns once about each that is installed more than once.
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
      String advice = adviceFor(broken).orElse("fix or remove its JAR");
      throw new SetupException(
          "a plugin cannot be loaded: %s (%s); %s".formatted(broken.getMessage(), reason, advice),
          broken);
    }
    all.values().forEach(this::warnIfDuplicate);
    return List.copyOf(all.values());
  }

  /**
   * The class loader uses the first copy of a class, and silently ignores the others. Copies that
   * are all on the application's own class path are not installed plugins, and are not reported.
   */
  private void warnIfDuplicate(NamedProvider provider) {
    List<String> copies = PluginPath.locationsOf(provider.getClass(), loader());
    int onClassPath = PluginPath.locationsOf(provider.getClass(), loader().getParent()).size();
    if (copies.size() > Math.max(1, onClassPath) && loggedAsDuplicate.add(provider.getClass())) {
      Lazy.LOG.warn(
          "plugin '{}' is installed more than once: using {} and ignoring {}; keep only one",
          provider.name(),
          copies.getFirst(),
          String.join(", ", copies.subList(1, copies.size())));
    }
  }

  private ClassLoader loader() {
    URLClassLoader known = loader;
    if (known == null) {
      known = new URLClassLoader("plugins", path.urls(), Plugins.class.getClassLoader());
      loader = known;
    }
    return known;
  }

  /**
   * Closes the JARs, which Windows cannot delete while they are open. The installed plugins stay
   * open until the process exits.
   */
  void close() throws IOException {
    URLClassLoader known = loader;
    if (known != null) {
      known.close();
    }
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
      T created = creation.get();
      OutdatedPlugins.requireComplete(provider, created);
      return created;
    } catch (RuntimeException | LinkageError | ServiceConfigurationError failure) {
      // Libraries often wrap a missing class in an exception of their own.
      Optional<String> advice = adviceFor(failure);
      if (advice.isPresent() || failure instanceof LinkageError) {
        String fix = advice.orElse("put the JARs that it depends on next to its own JAR");
        throw new SetupException(
            "%s cannot be loaded (%s): %s".formatted(provider.name(), failure, fix), failure);
      }
      if (failure instanceof IllegalArgumentException || failure instanceof UncheckedIOException) {
        throw new SetupException(
            "%s cannot be used: %s".formatted(provider.name(), failure.getMessage()), failure);
      }
      throw failure;
    } finally {
      thread.setContextClassLoader(former);
    }
  }

  private static Optional<String> adviceFor(Throwable failure) {
    return OmittedModules.adviceFor(failure).or(() -> OutdatedPlugins.adviceFor(failure));
  }
}
