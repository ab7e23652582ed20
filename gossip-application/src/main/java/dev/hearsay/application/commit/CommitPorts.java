// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.commit;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.port.BlockFormat;
import dev.hearsay.domain.port.MessageCryptoService;

/**
 * The adapters with which a node commits blocks.
 *
 * @param crypto links blocks and verifies configuration updates
 * @param format reads blocks
 * @param ledgers opens the ledger of each channel
 */
@InternalApi
public record CommitPorts(MessageCryptoService crypto, BlockFormat format, LedgerStore ledgers) {}
