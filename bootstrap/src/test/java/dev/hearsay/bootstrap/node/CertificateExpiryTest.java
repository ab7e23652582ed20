// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.cli.node.LocalCertificate;
import dev.hearsay.cli.node.LocalCertificate.Use;
import dev.hearsay.domain.port.CertificateDates;
import dev.hearsay.fixtures.LogCapture;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What an operator reads about the end of certificates. */
class CertificateExpiryTest {
  private static final Instant END = Instant.parse("2030-01-31T12:00:00Z");

  private final LogCapture log = new LogCapture("hearsay.node");
  private final CertificateExpiry expiry = new CertificateExpiry();

  @AfterEach
  void close() {
    log.close();
  }

  private void replace(Instant end, Duration beforeEnd) {
    expiry.replace(
        List.of(
            new LocalCertificate(Use.ENROLLMENT, Path.of("cert.pem"), Instant.EPOCH, end, null)),
        END.minus(beforeEnd));
  }

  /** Checks every minute. */
  private void pass(Duration from, Duration to) {
    for (Instant now = END.minus(from); now.isBefore(END.minus(to)); now = now.plusSeconds(60)) {
      expiry.check(now);
    }
  }

  @Test
  void dateIsLoggedAtTheStart() {
    replace(END, Duration.ofDays(30));

    assertThat(log.contains("INFO the enrollment certificate in cert.pem is valid until " + END, 1))
        .isTrue();
    assertThat(log.contains("WARN", 1)).isFalse();
  }

  @Test
  void endIsAnnouncedDailyForAWeek() {
    replace(END, Duration.ofDays(30));
    pass(Duration.ofDays(30), Duration.ofDays(7));
    assertThat(log.contains("WARN", 1)).isFalse();

    pass(Duration.ofDays(7), Duration.ZERO);

    assertThat(log.contains("WARN the enrollment certificate in cert.pem expires in", 7)).isTrue();
    assertThat(log.contains("in 6 days and 0 hours", 1)).isTrue();
    assertThat(log.contains("WARN", 8)).isFalse();
    assertThat(log.contains("ERROR", 1)).isFalse();
  }

  @Test
  void lastHourIsNotRoundedToZero() {
    replace(END, Duration.ofMinutes(59));

    assertThat(log.contains("expires in less than an hour, at " + END, 1)).isTrue();
  }

  @Test
  void endedCertificateIsAnErrorEachHour() {
    replace(END, Duration.ofMinutes(30));
    pass(Duration.ofMinutes(30), Duration.ofHours(-3));

    assertThat(log.contains("ERROR the enrollment certificate in cert.pem expired at", 3)).isTrue();
    assertThat(log.contains("ERROR", 4)).isFalse();
  }

  @Test
  void renewedCertificateEndsTheReports() {
    replace(END, Duration.ofDays(-1));
    replace(END.plus(Duration.ofDays(365)), Duration.ofDays(-1));
    pass(Duration.ofDays(-1), Duration.ofDays(-10));

    assertThat(log.contains("ERROR", 2)).isFalse();
    assertThat(log.contains("WARN", 1)).isFalse();
    assertThat(expirations()).isEqualTo(Map.of("enrollment", END.plus(Duration.ofDays(365))));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 24, 240})
  void shortLivedCertificateIsAnnouncedInItsLastThird(int hours) {
    Duration life = Duration.ofHours(hours);
    Instant start = END.minus(life);
    expiry.replace(
        List.of(new LocalCertificate(Use.ENROLLMENT, Path.of("cert.pem"), start, END, null)),
        start);

    pass(life, life.dividedBy(3));
    assertThat(log.contains("WARN", 1)).isFalse();
    pass(life.dividedBy(3), Duration.ZERO);
    assertThat(log.lines()).filteredOn(line -> line.startsWith("WARN")).hasSize(7);
  }

  @Test
  void earlierCaIsNamedAndHasItsOwnSeries() {
    Instant later = END.plus(Duration.ofDays(60));
    var ca = new CertificateDates.Validity("CN=issuer", Instant.EPOCH, END);
    var tls = new LocalCertificate(Use.SERVER_TLS, Path.of("tls.crt"), Instant.EPOCH, later, ca);

    expiry.replace(List.of(tls), END.minus(Duration.ofDays(2)));

    assertThat(log.contains("WARN the CA certificate 'CN=issuer' above the server TLS", 1))
        .isTrue();
    assertThat(expirations()).isEqualTo(Map.of("server_tls", later, "tls_ca", END));
  }

  @Test
  void firstCaOfBothTlsChainsIsReported() {
    Instant later = END.plus(Duration.ofDays(60));
    var first = new CertificateDates.Validity("CN=first", Instant.EPOCH, END);
    var second = new CertificateDates.Validity("CN=second", Instant.EPOCH, END.plusSeconds(1));

    expiry.replace(
        List.of(
            new LocalCertificate(Use.SERVER_TLS, Path.of("a.crt"), Instant.EPOCH, later, first),
            new LocalCertificate(Use.CLIENT_TLS, Path.of("b.crt"), Instant.EPOCH, later, second)),
        Instant.EPOCH);

    assertThat(expiry.validities()).containsEntry("tls_ca", first);
  }

  private Map<String, Instant> expirations() {
    return expiry.validities().entrySet().stream()
        .collect(Collectors.toMap(Map.Entry::getKey, entry -> entry.getValue().end()));
  }
}
