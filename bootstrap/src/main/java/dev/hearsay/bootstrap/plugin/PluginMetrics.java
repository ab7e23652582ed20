// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.plugin;

import dev.hearsay.application.base.Closer;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.provider.ConfiguredNode;
import dev.hearsay.domain.provider.MetricsProvider;

/** The listeners to the events of nodes that {@link Plugins} have, by name. None is built in. */
public final class PluginMetrics {
  private PluginMetrics() {}

  /** The adapters by name. */
  public static AdapterCatalog<MetricsProvider, MetricsProvider> choice() {
    return AdapterCatalog.of(MetricsProvider.class, provider -> provider);
  }

  /**
   * Finds the provider of metrics.
   *
   * @param option the key or option with the name, for error messages
   * @throws dev.hearsay.application.base.SetupException if there is none with this name
   */
  public static MetricsProvider find(String option, String name) {
    return choice().find(option, name).create();
  }

  /**
   * Creates metrics.
   *
   * @param closer closes them, if they can be closed
   * @throws dev.hearsay.application.base.SetupException if they cannot be used
   */
  public static GossipMetrics open(MetricsProvider provider, ConfiguredNode node, Closer closer) {
    GossipMetrics created = Plugins.create(provider, node);
    if (created instanceof AutoCloseable resource) {
      closer.register(resource);
    }
    return created;
  }
}
