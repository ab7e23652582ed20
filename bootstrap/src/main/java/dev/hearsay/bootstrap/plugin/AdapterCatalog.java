// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.plugin;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.domain.provider.NamedProvider;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The adapters of one kind, by name, including both built-in adapters and those from {@link
 * Plugins}. A built-in adapter takes precedence over a plugin with the same name and is found
 * without opening any JARs. Names are case-insensitive, and hyphens and underscores are
 * interchangeable.
 *
 * @param <P> the service interface through which plugins provide the adapters
 * @param <T> the type that the caller needs from an adapter, regardless of its origin
 */
public final class AdapterCatalog<P extends NamedProvider, T> {
  private final Plugins plugins;
  private final Class<P> service;
  private final Function<P, T> ofPlugin;
  private final Map<String, Supplier<T>> builtIn = new LinkedHashMap<>();

  /**
   * The adapter that a name refers to.
   *
   * @param name the adapter's own spelling of its name
   */
  public record Chosen<T>(String name, boolean isBuiltIn, Supplier<T> creation) {

    /** Creates a new instance of the adapter on each call. */
    public T create() {
      return creation.get();
    }
  }

  AdapterCatalog(Plugins plugins, Class<P> service, Function<P, T> ofPlugin) {
    this.plugins = plugins;
    this.service = service;
    this.ofPlugin = ofPlugin;
  }

  /**
   * Returns a catalog of the installed plugins.
   *
   * @param ofPlugin creates the adapter from a plugin
   */
  public static <P extends NamedProvider, T> AdapterCatalog<P, T> of(
      Class<P> service, Function<P, T> ofPlugin) {
    return new AdapterCatalog<>(Plugins.installed(), service, ofPlugin);
  }

  /**
   * Adds a built-in adapter.
   *
   * @param name the adapter's name, in lowercase with hyphens
   * @return this catalog
   */
  public AdapterCatalog<P, T> or(String name, Supplier<T> creation) {
    builtIn.put(name, creation);
    return this;
  }

  /**
   * Adds several built-in adapters like {@link #or(String, Supplier)}, each created from its name.
   */
  public AdapterCatalog<P, T> or(List<String> names, Function<String, T> creation) {
    names.forEach(name -> builtIn.put(name, () -> creation.apply(name)));
    return this;
  }

  /**
   * Finds an adapter without creating it.
   *
   * @param option the key or option that specified the name, for error messages
   * @throws SetupException if the name does not match exactly one adapter, or a plugin cannot be
   *     loaded
   */
  public Chosen<T> find(String option, String name) {
    Supplier<T> own = builtIn.get(Plugins.canonical(name));
    if (own != null) {
      return new Chosen<>(Plugins.canonical(name), true, own);
    }
    P plugin = plugins.find(option, service, name).orElseThrow(() -> unknown(option, name));
    return new Chosen<>(plugin.name(), false, () -> ofPlugin.apply(plugin));
  }

  private SetupException unknown(String option, String name) {
    List<String> names = names();
    String known = names.isEmpty() ? "" : "use " + String.join(", ", names) + ", or ";
    return new SetupException(
        "%s: '%s' is unknown; %s%s"
            .formatted(option, name, known, plugins.advice("the JAR that provides it")));
  }

  /**
   * Returns all names, with built-in names first. If a plugin cannot be loaded, only the built-in
   * names are returned.
   */
  public List<String> names() {
    try {
      Stream<String> others = plugins.all(service).stream().map(NamedProvider::name).sorted();
      return Stream.concat(builtIn.keySet().stream(), others).distinct().toList();
    } catch (SetupException reportedWhenItIsUsed) {
      return List.copyOf(builtIn.keySet());
    }
  }
}
