// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The dates that a node needs to warn in time that its own certificate or its CA expires.
 *
 * @param validFrom the start of the validity period of the node's own certificate
 * @param earlierCa the CA that the node depends on and that expires first, or null if the node's
 *     certificate expires before all of its CAs
 */
public record CertificateDates(Instant validFrom, @Nullable Validity earlierCa) {

  /**
   * The validity period of one certificate.
   *
   * @param name the certificate's name, which may contain any character
   * @param end the last moment at which the certificate is valid
   */
  public record Validity(String name, Instant start, Instant end) {
    private static final Duration MAX_NOTICE = Duration.ofDays(7);

    /**
     * Returns how long before the end to warn: a week or a third of the period, if that is less.
     */
    public Duration notice() {
      Duration third =
          Duration.ofSeconds(Math.max(0, end.getEpochSecond() - start.getEpochSecond()) / 3);
      return third.compareTo(MAX_NOTICE) < 0 ? third : MAX_NOTICE;
    }
  }
}
