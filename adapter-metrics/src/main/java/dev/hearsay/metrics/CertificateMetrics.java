// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.metrics;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.port.CertificateDates.Validity;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.function.Supplier;

/** The gauges for the lifetimes of a node's certificates, and the time until they expire. */
@InternalApi
public final class CertificateMetrics {

  private static final double MILLIS_PER_SECOND = 1e3;

  private CertificateMetrics() {}

  /**
   * Adds the gauges to a node's metrics. Their values are recomputed on each scrape.
   *
   * @param certificates the validity period of each certificate, keyed by the value of the {@code
   *     type} label
   */
  public static void register(
      PrometheusGossipMetrics metrics,
      InstantSource clock,
      Supplier<Map<String, Validity>> certificates) {
    GaugeWithCallback.builder()
        .name("gossip_certificate_remaining_seconds")
        .help("seconds until one of this node's certificates expires; negative once it has expired")
        .labelNames("type")
        .callback(gauge -> {
          Instant now = clock.instant();
          certificates
              .get()
              .forEach((type, period) -> gauge.call(secondsBetween(now, period.end()), type));
        })
        .register(metrics.registry());
    GaugeWithCallback.builder()
        .name("gossip_certificate_lifetime_seconds")
        .help("length of the validity period of one of this node's certificates")
        .labelNames("type")
        .callback(gauge ->
            certificates
                .get()
                .forEach((type, period) ->
                    gauge.call(secondsBetween(period.start(), period.end()), type)))
        .register(metrics.registry());
  }

  private static double secondsBetween(Instant now, Instant end) {
    return Duration.between(now, end).toMillis() / MILLIS_PER_SECOND;
  }
}
