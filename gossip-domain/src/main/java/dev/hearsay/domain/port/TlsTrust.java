// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

import dev.hearsay.domain.id.Bytes;
import java.util.List;

/**
 * The TLS root certificates that a transport trusts. They can be replaced without a restart.
 * Implementations are thread-safe.
 *
 * <p>Not promised: that a change affects links that are already open. A transport should close the
 * links that depend on a removed certificate, as the included transports do.
 */
public interface TlsTrust {

  /** The trust of a transport that uses no certificates. */
  TlsTrust NONE =
      new TlsTrust() {
        @Override
        public void replaceTrusted(List<Bytes> certificates) {}

        @Override
        public List<Bytes> configured() {
          return List.of();
        }
      };

  /**
   * Replaces all trusted certificates, including the configured ones. The change applies to the
   * next link. If the list is empty, no server is trusted.
   *
   * @param certificates the root and intermediate certificates, in PEM or DER format
   * @throws IllegalArgumentException if an element is not a certificate, in which case nothing is
   *     replaced. An adapter may ignore a certificate whose algorithm it does not support
   */
  void replaceTrusted(List<Bytes> certificates);

  /**
   * Returns the certificates specified in this transport's settings, in PEM or DER format. The node
   * includes them whenever it replaces the trusted certificates, so that it can reach peers in its
   * own organization even if it has not joined a channel.
   */
  List<Bytes> configured();
}
