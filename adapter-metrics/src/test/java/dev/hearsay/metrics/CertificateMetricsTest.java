// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.port.CertificateDates.Validity;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CertificateMetricsTest {
  private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

  @Test
  void secondsUntilTheEndAreNegativeAfterwards() {
    PrometheusGossipMetrics metrics = new PrometheusGossipMetrics();

    CertificateMetrics.register(
        metrics,
        InstantSource.fixed(NOW),
        () ->
            Map.of(
                "enrollment",
                new Validity("a", NOW.minusSeconds(40), NOW.plusSeconds(60)),
                "server_tls",
                new Validity("b", NOW.minusSeconds(9), NOW.minusSeconds(5))));

    Scrape scrape = Scrape.of(metrics);
    assertThat(scrape.value("gossip_certificate_remaining_seconds{type=\"enrollment\"}"))
        .isEqualTo(60);
    assertThat(scrape.value("gossip_certificate_remaining_seconds{type=\"server_tls\"}"))
        .isEqualTo(-5);
    assertThat(scrape.value("gossip_certificate_lifetime_seconds{type=\"enrollment\"}"))
        .isEqualTo(100);
  }
}
