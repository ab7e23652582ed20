// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

import java.util.Optional;

/**
 * The crypto service of a full node: a {@link MessageCryptoService} that is its own {@link
 * LedgerCrypto}.
 *
 * <p>Not promised: that an implemented method is correct. Extend {@code CryptoContract} to test
 * that.
 */
public interface StrictCryptoService extends MessageCryptoService, LedgerCrypto {

  @Override
  default Optional<LedgerCrypto> ledgerCrypto() {
    return Optional.of(this);
  }
}
