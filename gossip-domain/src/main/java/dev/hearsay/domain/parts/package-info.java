// SPDX-License-Identifier: Apache-2.0

/**
 * Distributes a large block in parts, so that every uplink carries about one copy of it.
 *
 * <pre>
 *              ┌─ a ─→ A ─ a ─→ B, C
 *   source ────┼─ b ─→ B ─ b ─→ A, C
 *   [a b c]    └─ c ─→ C ─ c ─→ A, B
 * </pre>
 *
 * <p>The <em>source</em> splits the block into <em>parts</em> and deals one <em>share</em> of them
 * to each member. Each member is the <em>relay</em> for its share, and forwards it to all other
 * members. A signed <em>manifest</em> authenticates every part. Members ask the source for parts
 * that are late.
 *
 * <p>A slow member loses nothing. Parts wait for it at the source and the relays, complete blocks
 * wait until it has room for them, and the source leaves it out of new blocks while it is far
 * behind.
 *
 * <p>These limits bound what a source or a member can cost a node. The first four are lower if the
 * heap is small.
 *
 * <ul>
 *   <li>A channel has at most 128 blocks and 32 MiB in flight. Another block waits, unless no block
 *       is in flight.
 *   <li>At most 256 blocks per channel and 233 MiB per node wait at the source. Another block is
 *       not pushed, and the members fetch it instead.
 *   <li>The parts of incomplete and held blocks share those 233 MiB. Above the limit, the source
 *       that uses the most memory loses its newest block.
 *   <li>The parts that wait at a relay also share them. Above the limit, the member that uses the
 *       most memory loses its newest part.
 *   <li>A source can have 512 announced blocks. Another announcement is rejected.
 *   <li>A relay forwards at most four times its fair share of a block.
 *   <li>A member receives at most one copy of a block in direct repairs. Further requests are
 *       ignored.
 * </ul>
 *
 * <p>Known costs and delays:
 *
 * <ul>
 *   <li>While a block is arriving in parts, a member requests no later block, because that block's
 *       announcement may be in its unread input.
 *   <li>If the latency between two sources exceeds 150 ms, both may deal the same block.
 *   <li>A member whose disk hangs is sent another 8 MiB whenever the source forgets its backlog,
 *       and drops the blocks that exceed its memory.
 *   <li>A false announcement delays a block by 15 s or, if its source keeps sending parts, by the
 *       time to send the block twice at 1 Mbit/s.
 * </ul>
 *
 * <p>Suggested reading order:
 *
 * <ol>
 *   <li>The data: {@code Layout}, {@code Manifest} with {@code MerkleTree}, and {@code
 *       PartMessage}.
 *   <li>The source: {@code Deal} sends and repairs one block. {@code Dealer} queues and announces
 *       blocks, and {@code StartedDeals} lists the classes that take over from there.
 *   <li>The receiver: {@code PartialBlock} collects and forwards one block, and {@code Deadlines}
 *       decides when parts are late. {@code Forwarder} holds the parts for slow members, {@code
 *       Assembler} enforces limits across all blocks, {@code PartAuthenticator} checks incoming
 *       messages, and {@code Reputation} remembers bad sources.
 *   <li>Plumbing: {@link dev.hearsay.domain.parts.BlockParts} connects both sides to the channel.
 *       {@code PartPeers} and {@code PartServices} provide what they need from the channel, and
 *       {@code PartCodec} defines the wire format.
 * </ol>
 */
@InternalApi
@NullMarked
package dev.hearsay.domain.parts;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
