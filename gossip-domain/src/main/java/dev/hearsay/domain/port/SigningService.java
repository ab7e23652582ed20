// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ValidatedIdentity;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** The part of {@link MessageCryptoService} that signs on behalf of this node. */
public interface SigningService {

  /** Returns this node's identity, which is known to have been valid at startup. */
  ValidatedIdentity self();

  /**
   * Signs a message with this node's key. The node cannot cancel this call, so an implementation
   * that waits for a device or the network needs its own timeout of a few seconds.
   *
   * @throws SigningException if the key cannot be used, for example because an HSM does not respond
   */
  Bytes sign(Bytes message);

  /**
   * A crypto adapter that knows the validity periods of the node's own chain. Without this
   * capability, the node warns only about its own certificate, a week before it expires.
   */
  @InternalApi
  interface CertificateDates {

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
    @InternalApi
    Instant validFrom();

    /** Returns the CA that the node depends on and that expires first, if the node outlives it. */
    @InternalApi
    Optional<Validity> earlierCa();

    /** Returns the capability of an adapter, or of the adapter that it forwards to. */
    static Optional<CertificateDates> of(MessageCryptoService crypto) {
      if (crypto instanceof ForwardingCryptoService wrapper) {
        return of(wrapper.delegate());
      }
      return crypto instanceof CertificateDates dates ? Optional.of(dates) : Optional.empty();
    }
  }
}
