// SPDX-License-Identifier: Apache-2.0

/**
 * Tracks which peers participate in each channel, their ledger heights, and which messages they may
 * exchange.
 *
 * <p>Each peer publishes its ledger height in a signed <em>StateInfo</em>. A StateInfo identifies
 * the channel only by a hash, the {@link dev.hearsay.domain.channel.ChannelMac}, so that outsiders
 * cannot tell which channel is meant.
 *
 * <p>{@link dev.hearsay.domain.channel.ChannelState} finds a message's channel by name or by MAC.
 * {@code GossipChannel} then dispatches the message by content:
 *
 * <ul>
 *   <li>{@code StateInfoAdmission} checks other peers' StateInfos, and {@code StateInfoStore}
 *       stores them within the {@code StateInfoBudget}. {@code StateInfoRequests} requests them,
 *       and {@code StateInfoResponder} answers such requests.
 *   <li>{@code StateInfoPublisher} publishes the {@code LocalStateInfo}.
 *   <li>{@link dev.hearsay.domain.block.accept.ChannelBlocks} handles blocks.
 *   <li>{@code LeadershipMessages} stores leader election messages.
 * </ul>
 *
 * <p>Each of these classes is constructed with either the {@link
 * dev.hearsay.domain.channel.ChannelContext}, which bundles the parts of the node that channels
 * use, or the channel's {@code ChannelSession}. The constructor copies the dependencies that it
 * needs into fields.
 *
 * <p>Other packages read a channel's state through a {@link
 * dev.hearsay.domain.channel.ChannelView}. {@link dev.hearsay.domain.routing.ChannelAudience}
 * determines the peers to which this node may push a message.
 *
 * <p>Departures from Fabric:
 *
 * <ul>
 *   <li>Joining, leaving and rejoining: {@code
 *       docs/reference/ports.md#differences-from-fabrics-gossip-service}
 *   <li>Hiding from service discovery: {@code docs/differences.md#messages-and-connections}
 *   <li>Fingerprints in StateInfo requests: {@code docs/protocol/extensions.md#fingerprints}
 *   <li>Flags in StateInfos: {@code docs/protocol/extensions.md#feature-flags}
 * </ul>
 */
@NullMarked
package dev.hearsay.domain.channel;

import org.jspecify.annotations.NullMarked;
