// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.commit;

import dev.hearsay.application.commit.JoinBlock;
import dev.hearsay.domain.port.MessageCryptoService.BlockLink;

/**
 * The place of a join block in its chain.
 *
 * @param number the block's number, unsigned
 * @param link the block's hashes
 */
record JoinPoint(JoinBlock block, long number, BlockLink link) {}
