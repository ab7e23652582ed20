// SPDX-License-Identifier: Apache-2.0

/**
 * Spreads a large block in parts, so that every uplink carries about one copy of it.
 *
 * <pre>
 *              ┌─ a ─→ A ─ a ─→ B, C
 *   source ────┼─ b ─→ B ─ b ─→ A, C
 *   [a b c]    └─ c ─→ C ─ c ─→ A, B
 * </pre>
 *
 * <p>The <em>source</em> splits the block into <em>parts</em> and deals one <em>share</em> of them
 * to each member. Each member is the <em>relay</em> for its share, and forwards it to all others. A
 * signed <em>manifest</em> authenticates every part. Members ask the source for parts that are
 * late.
 *
 * <p>Read in this order:
 *
 * <ol>
 *   <li>What is sent: {@code Layout}, {@code Manifest} with {@code MerkleTree}, and {@code
 *       PartMessage}.
 *   <li>The source: {@code Deal} sends and repairs one block. {@code Dealer} and {@code DealWindow}
 *       decide when, and {@code RelaySelector} through whom.
 *   <li>A member: {@code PartialBlock} collects and forwards one block, and {@code Deadlines} says
 *       when parts are late. {@code Assembler} limits all blocks, {@code PartAuthenticator} checks
 *       what arrives, and {@code Reputation} remembers bad sources.
 *   <li>Plumbing: {@link dev.hearsay.domain.parts.BlockParts} connects both sides to the channel.
 *       {@code PartPeers} and {@code PartServices} are what they need from it, and {@code
 *       PartCodec} is the wire format.
 * </ol>
 */
@InternalApi
@NullMarked
package dev.hearsay.domain.parts;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
