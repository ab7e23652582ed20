// SPDX-License-Identifier: Apache-2.0

/**
 * Handles a channel's blocks, from arrival to delivery.
 *
 * <ul>
 *   <li><b>Blocks that the node has:</b> {@link dev.hearsay.domain.block.ChannelBlocks} is the
 *       entry point. {@code BlockGate} rejects known blocks before verification, which is
 *       implemented in {@code domain.trust}. {@code DeliveredBlocks} tracks which blocks were
 *       delivered, {@code HashChain} detects forks, {@code BlockStore} keeps blocks for other
 *       peers, and {@code StateTransferResponder} serves ranges of blocks.
 *   <li><b>Missing blocks:</b> {@code BlockFetcher} is the entry point. {@code MissingBlocks}
 *       decides when a block is overdue, one of three mechanisms fetches it, and {@code
 *       LostBlockDetector} decides when to stop waiting for it.
 * </ul>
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
 *
 * <h2>Fetching</h2>
 *
 * <p>Three mechanisms fetch missing blocks, and the fastest is tried first. None of them requests a
 * block that is already in transit, whether in a response ({@code BlockRequests}), in a slow push
 * ({@code LargePushDetector}), or in {@link dev.hearsay.domain.parts parts}. Each mechanism also
 * keeps its own record of the peers it has asked, because each receives a different kind of
 * response:
 *
 * <table>
 * <caption>Mechanisms for fetching a missing block</caption>
 * <tr><th>Mechanism</th><th>Trigger</th><th>Request tracking</th></tr>
 * <tr><td>{@code LazyPush}, among nodes in the {@link dev.hearsay.domain.routing.PrefixTree}</td>
 *     <td>The block's push is a few milliseconds late.</td>
 *     <td>{@code ExpectedBlocks} tracks requests per block number.</td></tr>
 * <tr><td>{@link dev.hearsay.domain.pull.PullEngine} with {@code BlockPull}</td>
 *     <td>The block is still missing after lazy push. Pull also runs periodically.</td>
 *     <td>{@code PullRound} tracks requests until the round ends, because a request needs the nonce
 *     of a hello.</td></tr>
 * <tr><td>{@code StateTransfer}</td>
 *     <td>The block is older than the blocks that peers offer, many blocks are missing, or the
 *     {@code PushSource} is lost.</td>
 *     <td>{@code RangeRequests} tracks requests, and {@code TransferPeers} tracks how each peer
 *     responds.</td></tr>
 * </table>
 */
@NullMarked
package dev.hearsay.domain.block;

import org.jspecify.annotations.NullMarked;
