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
 * The adapters of one kind, by name: those that are built in, and those of {@link Plugins}. A name
 * of a built-in one wins, and no jar is opened for it. Upper and lower case are the same, and so
 * are hyphen and underscore.
 *
 * @param <P> the service by which plugins offer them
 * @param <T> what the caller needs of one, whoever offers it
 */
public final class AdapterCatalog<P extends NamedProvider, T> {
  private final Plugins plugins;
  private final Class<P> service;
  private final Function<P, T> ofPlugin;
  private final Map<String, Supplier<T>> builtIn = new LinkedHashMap<>();

  /**
   * The adapter that a name stands for.
   *
   * @param name as the adapter spells it
   */
  public record Chosen<T>(String name, boolean isBuiltIn, Supplier<T> creation) {

    /** Creates one; another one with each call. */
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
   * A choice among the installed plugins.
   *
   * @param ofPlugin creates the adapter of one
   */
  public static <P extends NamedProvider, T> AdapterCatalog<P, T> of(
      Class<P> service, Function<P, T> ofPlugin) {
    return new AdapterCatalog<>(Plugins.installed(), service, ofPlugin);
  }

  /**
   * Adds a built-in adapter.
   *
   * @param name in lower case, with hyphens
   * @return this choice
   */
  public AdapterCatalog<P, T> or(String name, Supplier<T> creation) {
    builtIn.put(name, creation);
    return this;
  }

  /** Like {@link #or(String, Supplier)}, for several that are created by their names. */
  public AdapterCatalog<P, T> or(List<String> names, Function<String, T> creation) {
    names.forEach(name -> builtIn.put(name, () -> creation.apply(name)));
    return this;
  }

  /**
   * Finds an adapter without creating it.
   *
   * @param option the key or option with the name, for error messages
   * @throws SetupException if there is none with this name, there are several, or a plugin cannot
   *     be loaded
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
        "%s: there is no '%s'; %s%s"
            .formatted(option, name, known, plugins.advice("the jar of another one")));
  }

  /** All names, the built-in ones first. If a plugin cannot be loaded, there are only those. */
  public List<String> names() {
    try {
      Stream<String> others = plugins.all(service).stream().map(NamedProvider::name).sorted();
      return Stream.concat(builtIn.keySet().stream(), others).distinct().toList();
    } catch (SetupException reportedWhenItIsUsed) {
      return List.copyOf(builtIn.keySet());
    }
  }
}
