// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.plugin;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.crypto.SignatureAlgorithmProvider;
import dev.hearsay.domain.provider.AdapterProvider;
import dev.hearsay.domain.provider.ConfiguredNode;
import dev.hearsay.domain.provider.CryptoProvider;
import dev.hearsay.domain.provider.NamedProvider;
import java.io.IOException;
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
  private final PluginLog log = new PluginLog();
  private volatile @Nullable URLClassLoader loader;

  /** Where a provider comes from. */
  private enum Origin {
    /** A JAR in the {@link PluginPath}. */
    INSTALLED,
    /** A JAR of the host application, on its class path. */
    APPLICATION,
    /** Hearsay itself. */
    BUNDLED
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
    List<P> installed = named.stream().filter(each -> originOf(each) == Origin.INSTALLED).toList();
    List<P> found = installed.isEmpty() ? named : installed;
    if (found.size() > 1) {
      throw ambiguous(option, name, found);
    }
    Optional<P> provider = found.stream().findFirst();
    provider
        .filter(each -> originOf(each) != Origin.BUNDLED)
        .ifPresent(each -> log.using(each, loader()));
    return provider;
  }

  private Origin originOf(NamedProvider provider) {
    Class<?> type = provider.getClass();
    if (loader().equals(type.getClassLoader())) {
      return Origin.INSTALLED;
    }
    return type.getName().startsWith("dev.hearsay.") ? Origin.BUNDLED : Origin.APPLICATION;
  }

  private SetupException ambiguous(
      String option, String name, List<? extends NamedProvider> found) {
    return new SetupException(
        "%s: '%s' is provided by %s; remove %s"
            .formatted(
                option,
                name,
                found.stream()
                    .map(each -> each.getClass().getName())
                    .collect(Collectors.joining(" and ")),
                found.stream().map(this::locationOf).collect(Collectors.joining(" or "))));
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
      throw PluginErrors.whileLoading(broken);
    }
    all.values().forEach(provider -> log.warnIfDuplicate(provider, loader()));
    return List.copyOf(all.values());
  }

  private synchronized ClassLoader loader() {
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
      Optional<SetupException> explained = PluginErrors.whileCreating(provider, failure);
      if (explained.isPresent()) {
        throw explained.get();
      }
      throw failure;
    } finally {
      thread.setContextClassLoader(former);
    }
  }
}
