// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.policy;

import java.util.Optional;

/**
 * The distinct signers whose signatures are valid, in signing order. {@code ChannelMspManager}
 * implements this interface for a channel's certificates.
 */
public interface Signers {

  /** Returns the number of signers. */
  int count();

  /**
   * Returns whether a signer matches a principal.
   *
   * @param signer an index between 0 (inclusive) and {@link #count()} (exclusive)
   */
  boolean fits(int signer, Principal.OfMember principal);

  /**
   * Explains why it is unknown whether a further signature is valid, for example because the
   * signer's CA uses an unsupported algorithm. Such a signature never counts.
   *
   * @return a single line, or empty if each signature is known to be valid or invalid
   */
  default Optional<String> unverifiable() {
    return Optional.empty();
  }
}
