// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.plugin;

import dev.hearsay.domain.provider.NamedProvider;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells the operator which JAR a plugin comes from, once for each plugin. Thread-safe. */
final class PluginLog {
  private final Set<Class<?>> loggedAsDuplicate = ConcurrentHashMap.newKeySet();
  private final Set<Class<?>> loggedAsUsed = ConcurrentHashMap.newKeySet();

  /** Holds the logger, so that a command with nothing to log does not initialize logging. */
  private static final class Lazy {
    static final Logger LOG = LoggerFactory.getLogger("hearsay.node");
  }

  /** Logs that a plugin is in use, and where {@code loader} finds it. */
  void using(NamedProvider provider, ClassLoader loader) {
    if (loggedAsUsed.add(provider.getClass())) {
      Lazy.LOG.info(
          "using plugin '{}' from {}",
          provider.name(),
          PluginPath.locationsOf(provider.getClass(), loader).getFirst());
    }
  }

  /**
   * Warns if a plugin is installed more than once. The class loader uses the first copy of a class,
   * and silently ignores the others. Copies that are all on the application's own class path are
   * not installed plugins, and are not reported.
   */
  void warnIfDuplicate(NamedProvider provider, ClassLoader loader) {
    List<String> copies = PluginPath.locationsOf(provider.getClass(), loader);
    int onClassPath = PluginPath.locationsOf(provider.getClass(), loader.getParent()).size();
    if (copies.size() > Math.max(1, onClassPath) && loggedAsDuplicate.add(provider.getClass())) {
      Lazy.LOG.warn(
          "plugin '{}' is installed more than once: using {} and ignoring {}; keep only one",
          provider.name(),
          copies.getFirst(),
          String.join(", ", copies.subList(1, copies.size())));
    }
  }
}
