// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

import dev.hearsay.domain.InternalApi;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * A crypto adapter that knows the validity periods of the node's own chain. Without this
 * capability, the node warns only about its own certificate, a week before it expires.
 */
@InternalApi
public interface CertificateDates {

  /**
   * The validity period of one certificate.
   *
   * @param name the certificate's name, which may contain any character
   * @param end the last moment at which the certificate is valid
   */
  @InternalApi
  record Validity(String name, Instant start, Instant end) {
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

  /** Returns the start of the validity period of the node's own certificate. */
  Instant validFrom();

  /** Returns the CA that the node depends on and that expires first, if the node outlives it. */
  Optional<Validity> earlierCa();

  /** Returns the capability of an adapter, or of the adapter that it forwards to. */
  static Optional<CertificateDates> of(MessageCryptoService crypto) {
    if (crypto instanceof ForwardingCryptoService wrapper) {
      return of(wrapper.delegate());
    }
    return crypto instanceof CertificateDates dates ? Optional.of(dates) : Optional.empty();
  }
}
