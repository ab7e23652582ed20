// SPDX-License-Identifier: Apache-2.0

/**
 * Handles a channel's blocks, from arrival to delivery. This package holds the settings and types
 * that its subpackages share. Each subpackage has one job, and depends only on the ones listed
 * after it:
 *
 * <ol>
 *   <li>{@link dev.hearsay.domain.block.accept} verifies, delivers and forwards blocks. Start here.
 *   <li>{@link dev.hearsay.domain.block.fetch} chooses how to fetch a missing block, and pulls
 *       recent blocks.
 *   <li>{@link dev.hearsay.domain.block.serve} reads the blocks that other peers request.
 *   <li>{@link dev.hearsay.domain.block.transfer} requests ranges of older blocks.
 *   <li>{@link dev.hearsay.domain.block.missing} decides which blocks are overdue and which are in
 *       transit.
 *   <li>{@link dev.hearsay.domain.block.state} records which blocks the node has.
 * </ol>
 *
 * <p>None of these packages knows Hearsay's parts, compression or lazy push, which attach through
 * {@link dev.hearsay.domain.block.state.BlockExtension}.
 *
 * <p>A heuristic's comment says what would go wrong without it, and names the test that shows this.
 * Names in capitals are constants of the simulator's {@code RecoveryScenario}.
 *
 * <h2>Heights</h2>
 *
 * <p>A height is a count of blocks, so it equals the lowest block number that it does not include.
 * A channel has several heights, which have the following names in the code:
 *
 * <pre>
 *   0      ledger       floor      delivered          proven          claimed
 *   ├────────┼────────────┼────────────┼─────────────────┼───────────────┼─────→ block number
 *     in the   skipped      delivered    some delivered,   may exist
 *     ledger   or delivered              all exist
 *                                      └─ pushes are late ──┤ overdue
 *                                      └─ requested by range ────────────────┤ claimedByOtherOrg
 * </pre>
 *
 * <p>The first four heights are always in this order, but may be equal. The others can be anywhere.
 * Claimed and overdue heights never decrease, even if the peer that made the claim has left.
 *
 * <table>
 * <caption>The heights of a channel</caption>
 * <tr><th>Height</th><th>Cause of change</th><th>Owner</th></tr>
 * <tr><td>ledger</td><td>The application sets it, and may also lower it. This is the height that
 *     the node publishes.</td><td>{@code LocalStateInfo}</td></tr>
 * <tr><td>floor</td><td>The ledger grows, or missing blocks are skipped.</td>
 *     <td>{@code DeliveredBlocks.floor}</td></tr>
 * <tr><td>delivered</td><td>The lowest gap is closed.</td>
 *     <td>{@code DeliveredBlocks.height}</td></tr>
 * <tr><td>proven</td><td>A higher block is delivered, which proves that all blocks below it
 *     exist.</td><td>{@code DeliveredBlocks.proven}</td></tr>
 * <tr><td>claimed</td><td>A peer in the local organization publishes its ledger height, which may
 *     be false.</td><td>{@code MissingBlocks}</td></tr>
 * <tr><td>claimedByOtherOrg</td><td>A peer in another organization publishes its ledger height.
 *     Such a peer serves ranges, but offers nothing by pull.</td>
 *     <td>{@code MissingBlocks}</td></tr>
 * <tr><td>overdue</td><td>The wait for pushes up to a proven or claimed height ends. Missing blocks
 *     below this height are fetched.</td><td>{@code MissingBlocks}</td></tr>
 * </table>
 */
@NullMarked
package dev.hearsay.domain.block;

import org.jspecify.annotations.NullMarked;
