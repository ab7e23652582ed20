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
 * Loads the providers of adapters: from the jars of {@link PluginPath}, and the examples that come
 * with the program. Jars are not opened before a name needs them. Thread-safe.
 *
 * <p>All plugins share one class loader. A class that the program has, too, is that of the program.
 */
public final class Plugins {
  private static final Plugins INSTALLED = new Plugins(PluginPath.ofProgram());

  /** An algorithm is cryptography, too, whichever service its jar says that it is. */
  private static final List<Class<? extends NamedProvider>> CRYPTO =
      List.of(CryptoProvider.class, SignatureAlgorithmProvider.class);

  private final PluginPath path;
  private volatile @Nullable ClassLoader loader;

  Plugins(PluginPath path) {
    this.path = path;
  }

  /** The plugins of this program. */
  static Plugins installed() {
    return INSTALLED;
  }

  /**
   * Finds the provider with a name.
   *
   * @param option the key or option with the name, for error messages
   * @throws SetupException if there are several, or a plugin cannot be loaded
   */
  <P extends NamedProvider> Optional<P> find(String option, Class<P> type, String name) {
    List<P> found =
        all(type).stream().filter(each -> canonical(each.name()).equals(canonical(name))).toList();
    if (found.size() > 1) {
      throw new SetupException(
          "%s: '%s' is the name of %s; remove one of their jars"
              .formatted(
                  option,
                  name,
                  found.stream()
                      .map(each -> each.getClass().getName())
                      .collect(Collectors.joining(" and "))));
    }
    return found.stream().findFirst();
  }

  /** Names are compared in this form, like the constants of an enumeration on the command line. */
  static String canonical(String name) {
    return name.toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Says where to put {@code jar}, for an error message. */
  String advice(String jar) {
    return path.advice(jar);
  }

  /**
   * The providers of all adapters of a kind.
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
          "a plugin cannot be loaded: %s (%s); correct or remove its jar"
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
   * @throws SetupException if it cannot be used with this configuration, or lacks a class
   * @throws dev.hearsay.domain.port.CommException likewise
   */
  public static <T> T create(AdapterProvider<T> provider, ConfiguredNode node) {
    return create(provider, () -> provider.create(node));
  }

  /** Like {@link #create(AdapterProvider, ConfiguredNode)}, for providers of any kind. */
  static <T> T create(NamedProvider provider, Supplier<T> creation) {
    Thread thread = Thread.currentThread();
    ClassLoader former = thread.getContextClassLoader();
    // many libraries look for their own plugins there
    thread.setContextClassLoader(provider.getClass().getClassLoader());
    try {
      return creation.get();
    } catch (IllegalArgumentException | UncheckedIOException unusable) {
      throw new SetupException(
          "%s cannot be used: %s".formatted(provider.name(), unusable.getMessage()), unusable);
    } catch (LinkageError incomplete) {
      throw new SetupException(
          "%s cannot be loaded (%s): put the jars that it needs beside its own"
              .formatted(provider.name(), incomplete),
          incomplete);
    } finally {
      thread.setContextClassLoader(former);
    }
  }
}
