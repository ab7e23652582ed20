// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import dev.hearsay.cli.node.LocalCertificate;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the operator when the node's own certificates will expire. This class logs the expiration
 * dates at startup. It also logs a warning every day during the week before a certificate expires,
 * and an error every hour after the certificate has expired. Thread-safe, except that {@link
 * #replace} and {@link #check} must not be called concurrently.
 */
final class CertificateExpiry {
  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");
  private static final Duration WARNING_INTERVAL = Duration.ofDays(1);
  private static final Duration ERROR_INTERVAL = Duration.ofHours(1);

  private final Map<LocalCertificate.Use, Instant> nextReports =
      new EnumMap<>(LocalCertificate.Use.class);

  private volatile List<LocalCertificate> certificates = List.of();

  /** Records that the node now uses these certificates. */
  void replace(List<LocalCertificate> used, Instant now) {
    certificates = List.copyOf(used);
    nextReports.clear();
    for (LocalCertificate certificate : used) {
      if (!certificate.isEndedAt(now)) {
        LOG.info(
            "the {} certificate in {} is valid until {}",
            certificate.use().words(),
            certificate.file(),
            certificate.end());
      }
    }
    check(now);
  }

  /** Logs any warnings or errors that are due. */
  void check(Instant now) {
    for (LocalCertificate certificate : certificates) {
      if (!now.isBefore(nextReports.getOrDefault(certificate.use(), certificate.noticeDate()))) {
        nextReports.put(certificate.use(), report(certificate, now));
      }
    }
  }

  /** Logs a warning or error, and returns when the next one is due. */
  private static Instant report(LocalCertificate certificate, Instant now) {
    if (certificate.isEndedAt(now)) {
      LOG.error(
          "the {} certificate in {} expired at {}: {}; replace it with a renewed certificate, which"
              + " the node picks up without a restart",
          certificate.use().words(),
          certificate.file(),
          certificate.end(),
          certificate.use().effectOfItsEnd());
      return now.plus(ERROR_INTERVAL);
    }
    Duration left = Duration.between(now, certificate.end());
    LOG.warn(
        "the {} certificate in {} expires in {} days and {} hours, at {}: replace it with a renewed"
            + " certificate, which the node picks up without a restart",
        certificate.use().words(),
        certificate.file(),
        left.toDays(),
        left.toHoursPart(),
        certificate.end());
    Instant tomorrow = now.plus(WARNING_INTERVAL);
    Instant afterEnd = certificate.end().plusNanos(1);
    return tomorrow.isBefore(afterEnd) ? tomorrow : afterEnd;
  }

  /**
   * Returns the expiration time of each certificate, keyed by the lowercase name of the
   * certificate's purpose.
   */
  Map<String, Instant> expirations() {
    return certificates.stream()
        .collect(
            Collectors.toMap(
                certificate -> certificate.use().name().toLowerCase(Locale.ROOT),
                LocalCertificate::end));
  }
}
