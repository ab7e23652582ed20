// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.bootstrap.configuration.PeerSettings.HardwareModule;
import dev.hearsay.crypto.msp.PrivateKeySource;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.pkcs11.TokenException;
import dev.hearsay.pkcs11.TokenKey;

/**
 * A source of private keys that are stored in an HSM. Nothing else in the process uses the HSM's
 * library.
 */
record HsmKeys(HardwareModule module) implements PrivateKeySource {

  /**
   * {@inheritDoc}
   *
   * @throws SetupException if the library, label, PIN or key is wrong
   * @throws TokenException if the HSM is unavailable, which is not a configuration error
   */
  @Override
  public Found find(Bytes ski) {
    try {
      return new Found(
          TokenKey.openExclusive(module.token(), module.ids().apply(ski)), TokenKey.provider());
    } catch (TokenException e) {
      if (e.isTemporary()) {
        throw e;
      }
      throw new SetupException("peer.BCCSP.PKCS11: " + e.getMessage(), e);
    }
  }
}
