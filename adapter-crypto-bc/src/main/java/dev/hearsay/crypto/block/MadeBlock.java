// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.block;

import dev.hearsay.domain.id.Bytes;

/**
 * A block created by {@link BlockMaker}.
 *
 * @param number the block number (unsigned)
 * @param serialized the serialized block, as peers send it
 */
public record MadeBlock(long number, Bytes serialized) {}
