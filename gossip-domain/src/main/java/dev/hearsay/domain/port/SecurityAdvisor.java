// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PeerIdentity;
import java.util.Optional;

/**
 * A service that tells which organization an identity belongs to. A node uses the answer only as a
 * veto: the crypto service decides the organization. Implementations are thread-safe.
 *
 * <p>A node asks about its own identity at startup, and does not start if the answer is empty. It
 * takes its own organization from {@link MessageCryptoService#self}. The node asks about a peer
 * whenever {@link IdentityValidator#validate} has accepted that peer's identity:
 *
 * <ul>
 *   <li>If the answer is empty, the node refuses the identity and logs a warning.
 *   <li>If the organization differs, the node keeps the one from {@code validate} and logs a
 *       warning.
 *   <li>If the call throws, the node refuses a new identity, but keeps a stored one.
 * </ul>
 *
 * <p>A node stores the identities that it has accepted. If the answer about a peer changes, call
 * {@code GossipService.suspectPeers}.
 *
 * <p>Not promised: a result for untrusted organizations, or that the identity is valid.
 */
public interface SecurityAdvisor {

  /**
   * Returns the organization of {@code identity}, or empty if the identity cannot be parsed by the
   * MSP of any trusted organization.
   */
  Optional<OrgId> orgOf(PeerIdentity identity);
}
