// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.plugin;

import dev.hearsay.application.base.Closer;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.provider.ConfiguredNode;
import dev.hearsay.domain.provider.MetricsProvider;

/** The event listeners that {@link Plugins} provide, by name. There are no built-in listeners. */
public final class PluginMetrics {
  private PluginMetrics() {}

  /** Returns the catalog of metrics providers. */
  public static AdapterCatalog<MetricsProvider, MetricsProvider> choice() {
    return AdapterCatalog.of(MetricsProvider.class, provider -> provider);
  }

  /**
   * Finds a metrics provider.
   *
   * @param option the key or option that specified the name, for error messages
   * @throws dev.hearsay.application.base.SetupException if no provider has this name
   */
  public static MetricsProvider find(String option, String name) {
    return choice().find(option, name).create();
  }

  /**
   * Creates a metrics listener.
   *
   * @param closer closes the listener, if it is closeable
   * @throws dev.hearsay.application.base.SetupException if the listener cannot be used
   */
  public static GossipMetrics open(MetricsProvider provider, ConfiguredNode node, Closer closer) {
    GossipMetrics created = Plugins.create(provider, node);
    if (created instanceof AutoCloseable resource) {
      closer.register(resource);
    }
    return created;
  }
}
