// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.gossip;

import com.google.inject.AbstractModule;
import com.google.inject.Provider;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.metrics.PrometheusGossipMetrics;

/** Adds Prometheus metrics to a node's listeners. */
@InternalApi
public final class PrometheusModule extends AbstractModule {
  private final Provider<PrometheusGossipMetrics> metrics;

  /** Creates the module for one node. The provider must always return the same metrics. */
  public PrometheusModule(Provider<PrometheusGossipMetrics> metrics) {
    this.metrics = metrics;
  }

  @Override
  protected void configure() {
    ServiceModule.listeners(binder()).addBinding().toProvider(metrics);
  }
}
