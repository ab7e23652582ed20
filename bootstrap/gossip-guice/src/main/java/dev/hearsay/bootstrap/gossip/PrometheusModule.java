// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.gossip;

import com.google.inject.AbstractModule;
import com.google.inject.Provides;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.metrics.PrometheusGossipMetrics;

/** Adds Prometheus metrics to the node's listeners. */
@InternalApi
public final class PrometheusModule extends AbstractModule {
  @Override
  protected void configure() {
    NodePortsModule.listeners(binder()).addBinding().to(PrometheusGossipMetrics.class);
  }

  @Provides
  @LazySingleton
  PrometheusGossipMetrics prometheus() {
    return new PrometheusGossipMetrics();
  }
}
