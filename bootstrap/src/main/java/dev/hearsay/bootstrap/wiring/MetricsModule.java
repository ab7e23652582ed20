// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.wiring;

import com.google.inject.AbstractModule;
import dev.hearsay.bootstrap.gossip.NodePortsModule;
import dev.hearsay.metrics.PrometheusGossipMetrics;

/** Counts a node's events as Prometheus metrics. */
public final class MetricsModule extends AbstractModule {
  private final PrometheusGossipMetrics metrics;

  /**
   * Creates a module that records into {@code metrics}. The caller is responsible for serving them.
   */
  public MetricsModule(PrometheusGossipMetrics metrics) {
    this.metrics = metrics;
  }

  @Override
  protected void configure() {
    NodePortsModule.listeners(binder()).addBinding().toInstance(metrics);
  }
}
