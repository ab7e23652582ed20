// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.provider;

import dev.hearsay.domain.port.GossipMetrics;

/**
 * A plugin that creates a listener for all of a node's events. The listener runs alongside
 * Hearsay's built-in metrics and log listeners. If the listener is {@link AutoCloseable}, Hearsay
 * closes it on shutdown.
 */
public interface MetricsProvider extends AdapterProvider<GossipMetrics> {}
