// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import dev.hearsay.application.log.ExpiryReminder;
import dev.hearsay.cli.node.LocalCertificate;
import dev.hearsay.domain.port.CertificateDates.Validity;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the operator when the node's own certificates will expire. This class logs the expiration
 * dates at startup. Each certificate also has an {@link ExpiryReminder}. Thread-safe, except that
 * {@link #replace} and {@link #check} must not be called concurrently.
 */
final class CertificateExpiry {
  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");
  private List<ExpiryReminder> reminders = List.of();
  private volatile List<LocalCertificate> certificates = List.of();

  /** Records that the node now uses these certificates. */
  void replace(List<LocalCertificate> used, Instant now) {
    certificates = List.copyOf(used);
    reminders = used.stream().flatMap(CertificateExpiry::remindersOf).toList();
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
    reminders.forEach(reminder -> reminder.check(now));
  }

  private static Stream<ExpiryReminder> remindersOf(LocalCertificate certificate) {
    String advice =
        "replace it with a renewed certificate, which the node picks up without a restart";
    Validity own = certificate.validity();
    return Stream.concat(
        Stream.of(new ExpiryReminder(LOG, own, certificate.use().effectOfItsEnd(), advice)),
        Stream.ofNullable(certificate.earlierCa())
            .map(ca -> ExpiryReminder.ofCa(LOG, ca, own.name(), advice)));
  }

  /**
   * Returns the validity period of each certificate, keyed by the lowercase name of the
   * certificate's purpose. If a CA ends a TLS chain early, the first such CA has the key {@code
   * tls_ca}.
   */
  Map<String, Validity> validities() {
    Map<String, Validity> found = new HashMap<>();
    for (LocalCertificate certificate : certificates) {
      found.put(certificate.use().name().toLowerCase(Locale.ROOT), certificate.validity());
      Validity ca = certificate.earlierCa();
      if (ca != null) {
        found.merge("tls_ca", ca, BinaryOperator.minBy(Comparator.comparing(Validity::end)));
      }
    }
    return found;
  }
}
