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
   * Creates a metrics listener.
   *
   * @param option the key or option that specified the name, for error messages
   * @param closer closes the listener, if it is closeable
   * @throws dev.hearsay.application.base.SetupException if no provider has this name, or the
   *     listener cannot be used
   */
  public static GossipMetrics open(String option, String name, ConfiguredNode node, Closer closer) {
    GossipMetrics created = Plugins.create(choice().find(option, name).create(), node);
    if (created instanceof AutoCloseable resource) {
      closer.register(resource);
    }
    return created;
  }
}
