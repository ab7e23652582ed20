// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.node;

import dev.hearsay.domain.port.CertificateDates.Validity;
import java.nio.file.Path;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * One of the node's own certificates.
 *
 * @param use what the node uses the certificate for
 * @param file the certificate's path
 * @param start the start of its validity period
 * @param end the end of its validity period (inclusive)
 * @param earlierCa the first CA in a TLS certificate's chain to expire, or null if none expires
 *     before {@code end}
 */
public record LocalCertificate(
    Use use, Path file, Instant start, Instant end, @Nullable Validity earlierCa) {

  /** The purpose of a certificate. */
  public enum Use {
    /** The node's identity, which authenticates the node to every recipient of its messages. */
    ENROLLMENT("enrollment", "other peers reject this node, and it declares them dead"),

    /**
     * The TLS server certificate, which authenticates the node to its clients. It often doubles as
     * the {@link #CLIENT_TLS} certificate.
     */
    SERVER_TLS("server TLS", "other peers cannot connect to this node"),

    /**
     * The TLS client certificate, if the node has a separate certificate for outbound connections.
     */
    CLIENT_TLS("client TLS", "peers that verify it close this node's connections");

    private final String words;
    private final String effectOfItsEnd;

    Use(String words, String effectOfItsEnd) {
      this.words = words;
      this.effectOfItsEnd = effectOfItsEnd;
    }

    /** Returns the words that describe this use in the phrase "the … certificate". */
    public String words() {
      return words;
    }

    /** Returns a description of what happens when a certificate with this use expires. */
    public String effectOfItsEnd() {
      return effectOfItsEnd;
    }
  }

  /** Returns the validity period, with the words that name this certificate in the log. */
  public Validity validity() {
    return new Validity("%s certificate in %s".formatted(use.words(), file), start, end);
  }

  /** Returns the time at which to start warning about expiration. */
  public Instant noticeDate() {
    return end.minus(validity().notice());
  }

  /**
   * Returns whether the certificate has expired at the given time. Others no longer accept an
   * expired certificate.
   */
  public boolean isEndedAt(Instant now) {
    return now.isAfter(end);
  }
}
