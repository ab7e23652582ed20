// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.commit;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.application.commit.LedgerStore;
import dev.hearsay.application.service.GuardedCrypto;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.port.BlockFormat;
import dev.hearsay.domain.port.LedgerCrypto;
import dev.hearsay.domain.port.MessageCryptoService;

/**
 * The adapters that a node uses to commit blocks.
 *
 * @param crypto the service that computes block hashes and verifies configuration updates
 * @param format the block parser
 * @param ledgers the store that opens each channel's ledger
 */
@InternalApi
public record CommitPorts(MessageCryptoService crypto, BlockFormat format, LedgerStore ledgers) {

  /**
   * Checks the crypto adapter.
   *
   * @throws SetupException if it has no {@link LedgerCrypto}
   */
  public CommitPorts {
    try {
      var _ = LedgerCrypto.of(crypto);
    } catch (IllegalArgumentException missing) {
      throw new SetupException(String.valueOf(missing.getMessage()), missing);
    }
  }

  /** Returns these ports with a crypto adapter that is named in its failures. */
  public CommitPorts guarded() {
    return new CommitPorts(new GuardedCrypto(crypto), format, ledgers);
  }
}
