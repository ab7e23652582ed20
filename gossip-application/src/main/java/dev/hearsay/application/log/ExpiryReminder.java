// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.application.log;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.limit.PrintableText;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.port.InlineListener;
import dev.hearsay.domain.port.ListenerGroup;
import dev.hearsay.domain.port.MessageCryptoService;
import java.time.Duration;
import java.time.Instant;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.helpers.NOPLogger;

/**
 * Logs a warning every day during the week before one of a node's own certificates expires, and an
 * error every hour afterward. Not thread-safe.
 */
@InternalApi
public final class ExpiryReminder {

  /** How long before the expiration the warnings begin. */
  public static final Duration NOTICE = Duration.ofDays(7);

  private static final Duration WARNING_INTERVAL = Duration.ofDays(1);
  private static final Duration ERROR_INTERVAL = Duration.ofHours(1);

  /**
   * A listener that only tells the service to log no reminders, because the process logs its own
   * for each of its certificate files.
   */
  public static final InlineListener LOGGED_BY_THE_PROCESS = ignored -> {};

  private final Logger logger;
  private final String certificate;
  private final Instant end;
  private final String effect;
  private final String advice;
  private Instant due;

  /**
   * Creates a reminder.
   *
   * @param certificate the words that name the certificate, without an article
   * @param end the last moment at which the certificate is valid
   * @param effect what happens once the certificate has expired
   * @param advice how to renew the certificate
   */
  public ExpiryReminder(
      Logger logger, String certificate, Instant end, String effect, String advice) {
    this.logger = logger;
    this.certificate = certificate;
    this.end = end;
    this.effect = effect;
    this.advice = advice;
    this.due = end.isAfter(Instant.EPOCH) ? end.minus(NOTICE) : end;
  }

  /** Returns the reminder for the identity of a node with these ports. */
  public static ExpiryReminder of(
      ValidatedIdentity self, MessageCryptoService crypto, GossipMetrics listeners) {
    boolean isLogged = ListenerGroup.membersOf(listeners).contains(LOGGED_BY_THE_PROCESS);
    String name = crypto.nameOf(self.pkiId()).orElseGet(self.pkiId()::toString);
    return new ExpiryReminder(
        isLogged ? NOPLogger.NOP_LOGGER : LoggerFactory.getLogger("hearsay.node"),
        "certificate of this node (" + PrintableText.of(name) + ")",
        self.expiresAt(),
        "other peers reject this node, and it declares them dead",
        "close the node, and start a new one with a renewed certificate");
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
      due = left.compareTo(WARNING_INTERVAL) < 0 ? end.plusNanos(1) : now.plus(WARNING_INTERVAL);
    }
  }

  private static String describe(Duration left) {
    return left.toHours() == 0
        ? "less than an hour"
        : left.toDays() + " days and " + left.toHoursPart() + " hours";
  }
}
