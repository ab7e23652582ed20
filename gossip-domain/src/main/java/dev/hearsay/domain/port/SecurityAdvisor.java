// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PeerIdentity;
import java.util.Optional;

/**
 * A service that determines which organization an identity belongs to. Implementations are
 * thread-safe.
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
