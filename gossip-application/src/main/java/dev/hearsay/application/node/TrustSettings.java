// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.node;

import dev.hearsay.domain.identity.CertStoreSettings;
import dev.hearsay.domain.identity.IdentitySettings;

/**
 * The settings for identities and signature verification.
 *
 * @param identities the identity store settings
 * @param pull the identity pull settings
 * @param checks the limits on how many verifications a single peer may trigger; they apply
 *     separately to messages and to pushed blocks
 */
public record TrustSettings(
    IdentitySettings identities, CertStoreSettings pull, CheckSettings checks) {

  /** Returns Fabric's defaults with the default verification limits. */
  public static TrustSettings defaults() {
    return new TrustSettings(
        IdentitySettings.defaults(), CertStoreSettings.defaults(), CheckSettings.defaults());
  }

  /** Returns a copy with the given identity pull settings. */
  public TrustSettings withPull(CertStoreSettings other) {
    return new TrustSettings(identities, other, checks);
  }

  /** Returns a copy with the pull intervals divided by {@code factor}. */
  TrustSettings faster(int factor) {
    return new TrustSettings(identities, pull.faster(factor), checks);
  }
}
