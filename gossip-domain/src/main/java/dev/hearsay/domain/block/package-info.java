// SPDX-License-Identifier: Apache-2.0

/**
 * The blocks of a channel, from their arrival to their delivery.
 *
 * <ul>
 *   <li><b>What the node has:</b> {@link dev.hearsay.domain.block.ChannelBlocks}, the entry point.
 *       {@code BlockGate} rejects known blocks before their verification, which is in {@code
 *       domain.trust}. {@code DeliveredBlocks} remembers which were delivered, {@code HashChain}
 *       finds those of a fork, {@code BlockStore} keeps them for other peers, and {@code
 *       StateTransferResponder} returns ranges of them.
 *   <li><b>What it lacks:</b> {@code BlockFetcher}. {@code MissingBlocks} decides when a block is
 *       overdue, three ways fetch it, and {@code LostBlockDetector} decides when to stop waiting
 *       for it.
 * </ul>
 *
 * <h2>Heights</h2>
 *
 * <p>A height counts blocks, so it is the lowest number that it does not include. A channel has
 * several, and the code calls them by these names:
 *
 * <pre>
 *   0      ledger       floor      delivered          proven          claimed
 *   ├────────┼────────────┼────────────┼─────────────────┼───────────────┼─────→ block number
 *     in the   given up,    delivered    some delivered,   may exist
 *     ledger   or delivered              all exist
 *                                      └─ pushes are late ──┤ overdue
 *                                      └─ requested by range ────────────────┤ claimedByOtherOrg
 * </pre>
 *
 * <p>The first four are always in this order, and may be equal. The others can be anywhere. Claimed
 * and overdue heights never fall, also when the peer that claimed one has left.
 *
 * <table>
 * <caption>The heights of a channel</caption>
 * <tr><th>height</th><th>what moves it</th><th>kept by</th></tr>
 * <tr><td>ledger</td><td>the embedder, also downwards; this is the one that the node publishes</td>
 * <td>{@code LocalStateInfo}</td></tr>
 * <tr><td>floor</td><td>the ledger, or missing blocks are given up</td>
 * <td>{@code DeliveredBlocks.floor}</td></tr>
 * <tr><td>delivered</td><td>the lowest gap is closed</td><td>{@code DeliveredBlocks.height}</td></tr>
 * <tr><td>proven</td><td>a higher block is delivered: all below it exist</td>
 * <td>{@code DeliveredBlocks.proven}</td></tr>
 * <tr><td>claimed</td><td>a peer of the own organization publishes its ledger height, true or
 * not</td><td>{@code MissingBlocks}</td></tr>
 * <tr><td>claimedByOtherOrg</td><td>another peer does so; it returns ranges, but offers nothing by
 * pull</td><td>{@code MissingBlocks}</td></tr>
 * <tr><td>overdue</td><td>a height was proven or claimed, and pushes have had their time: what is
 * missing below is fetched</td><td>{@code MissingBlocks}</td></tr>
 * </table>
 *
 * <h2>Fetching</h2>
 *
 * <p>A missing block is fetched in three ways, the quickest first. None requests a block that is in
 * transit: in a response ({@code BlockRequests}), in a slow push ({@code LargePushDetector}), or in
 * {@link dev.hearsay.domain.parts parts}. Each also remembers whom it has asked, because the
 * answers differ:
 *
 * <table>
 * <caption>Ways to fetch a missing block</caption>
 * <tr><th>way</th><th>when</th><th>whom it has asked</th></tr>
 * <tr><td>{@code LazyPush}, among nodes of the {@link dev.hearsay.domain.routing.PrefixTree}</td>
 * <td>its push is milliseconds late</td><td>{@code ExpectedBlocks}: for each number</td></tr>
 * <tr><td>{@link dev.hearsay.domain.pull.PullEngine} with {@code BlockPull}</td>
 * <td>it is missing after that, and at intervals</td>
 * <td>{@code PullRound}: until the round ends, since a request needs the nonce of a hello</td></tr>
 * <tr><td>{@code StateTransfer}</td><td>it is older than what peers offer, or many are missing</td>
 * <td>{@code RangeRequests}; {@code TransferPeers}: how each peer answers</td></tr>
 * </table>
 */
@NullMarked
package dev.hearsay.domain.block;

import org.jspecify.annotations.NullMarked;
