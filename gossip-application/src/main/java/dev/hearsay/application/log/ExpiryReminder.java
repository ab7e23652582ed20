// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.application.log;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.limit.PrintableText;
import dev.hearsay.domain.port.CertificateDates;
import dev.hearsay.domain.port.CertificateDates.Validity;
import dev.hearsay.domain.port.MessageCryptoService;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs seven warnings during the {@linkplain Validity#notice notice period} before one of a node's
 * own certificates expires, and an error every hour afterward. Not thread-safe.
 */
@InternalApi
public final class ExpiryReminder {

  private static final int WARNINGS = 7;
  private static final Duration MIN_WARNING_INTERVAL = Duration.ofMinutes(1);
  private static final Duration ERROR_INTERVAL = Duration.ofHours(1);

  private final Logger logger;
  private final String certificate;
  private final Instant end;
  private final String effect;
  private final String advice;
  private final Duration interval;
  private Instant due;

  /**
   * Creates a reminder.
   *
   * @param certificate the certificate, whose name follows the word "the" in the log
   * @param effect what happens once the certificate has expired
   * @param advice how to renew the certificate
   */
  public ExpiryReminder(Logger logger, Validity certificate, String effect, String advice) {
    this.logger = logger;
    this.certificate = PrintableText.of(certificate.name());
    this.end = certificate.end();
    this.effect = effect;
    this.advice = advice;
    this.interval =
        Collections.max(List.of(certificate.notice().dividedBy(WARNINGS), MIN_WARNING_INTERVAL));
    this.due = end.minus(certificate.notice());
  }

  /** Returns the reminder for a CA in the chain of the certificate that {@code leaf} describes. */
  public static ExpiryReminder ofCa(Logger logger, Validity ca, String leaf, String advice) {
    String name = "CA certificate '%s' above the %s".formatted(ca.name(), leaf);
    return new ExpiryReminder(
        logger,
        new Validity(name, ca.start(), ca.end()),
        "other peers may refuse this node",
        advice);
  }

  /** Returns the reminders for the identity of a node. */
  public static List<ExpiryReminder> of(ValidatedIdentity self, MessageCryptoService crypto) {
    Logger logger = LoggerFactory.getLogger("hearsay.node");
    String name =
        "certificate of this node (%s)"
            .formatted(crypto.nameOf(self.pkiId()).orElseGet(self.pkiId()::toString));
    String advice = "close the node, and start a new one with a renewed certificate";
    Optional<CertificateDates> dates = crypto.certificateDates();
    Instant start = dates.map(CertificateDates::validFrom).orElse(Instant.MIN);
    ExpiryReminder own =
        new ExpiryReminder(
            logger,
            new Validity(name, start, self.expiresAt()),
            "other peers reject this node, and it declares them dead",
            advice);
    return dates
        .map(CertificateDates::earlierCa)
        .map(ca -> List.of(own, ofCa(logger, ca, name, advice + " for that CA")))
        .orElse(List.of(own));
  }

  /** Logs the warning or error that is due, if any. */
  public void check(Instant now) {
    if (now.isBefore(due)) {
      return;
    }
    if (now.isAfter(end)) {
      logger.error("the {} expired at {}: {}; {}", certificate, end, effect, advice);
      due = now.plus(ERROR_INTERVAL);
    } else {
      Duration left = Duration.between(now, end);
      logger.warn("the {} expires in {}, at {}: {}", certificate, describe(left), end, advice);
      due = left.compareTo(interval) < 0 ? end.plusNanos(1) : now.plus(interval);
    }
  }

  private static String describe(Duration left) {
    return left.toHours() == 0
        ? "less than an hour"
        : left.toDays() + " days and " + left.toHoursPart() + " hours";
  }
}
