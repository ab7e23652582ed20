// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.metrics;

import dev.hearsay.domain.InternalApi;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.function.Supplier;

/** A gauge that reports the time until a node's certificates expire. */
@InternalApi
public final class CertificateMetrics {

  private static final double MILLIS_PER_SECOND = 1e3;

  private CertificateMetrics() {}

  /**
   * Adds the gauge to a node's metrics. Its value is recomputed on each scrape.
   *
   * @param ends the expiration time of each certificate, keyed by the value of the {@code type}
   *     label
   */
  public static void register(
      PrometheusGossipMetrics metrics, InstantSource clock, Supplier<Map<String, Instant>> ends) {
    GaugeWithCallback.builder()
        .name("gossip_certificate_remaining_seconds")
        .help("seconds until one of this node's certificates expires; negative once it has expired")
        .labelNames("type")
        .callback(gauge -> {
          Instant now = clock.instant();
          ends.get().forEach((type, end) -> gauge.call(secondsBetween(now, end), type));
        })
        .register(metrics.registry());
  }

  private static double secondsBetween(Instant now, Instant end) {
    return Duration.between(now, end).toMillis() / MILLIS_PER_SECOND;
  }
}
