// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ValidatedIdentity;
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
   * Returns the dates of this node's certificate and CAs. If there are none, the node warns only
   * about its own certificate, a week before it expires.
   */
  Optional<CertificateDates> certificateDates();
}
