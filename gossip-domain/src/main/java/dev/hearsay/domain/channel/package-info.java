// SPDX-License-Identifier: Apache-2.0

/**
 * Channels: which peers take part, how far their ledgers are, and which messages they may exchange.
 *
 * <p>Peers publish their ledger height by a signed <em>StateInfo</em>. It names the channel only by
 * a hash, the {@link dev.hearsay.domain.channel.ChannelMac}, so that others cannot tell which it
 * is.
 *
 * <p>{@link dev.hearsay.domain.channel.ChannelState} finds the channel that a message is for, by
 * name or by MAC. {@code GossipChannel} passes it to the class that handles its content:
 *
 * <ul>
 *   <li>{@code StateInfoAdmission} checks the StateInfos of other peers, {@code StateInfoStore}
 *       keeps them; {@code StateInfoRequests} asks for them, {@code StateInfoResponder} answers
 *       such requests.
 *   <li>{@code StateInfoPublisher} publishes {@code LocalStateInfo}.
 *   <li>{@link dev.hearsay.domain.block.ChannelBlocks} handles the blocks.
 *   <li>{@code LeadershipMessages} keeps the messages of the leader election.
 * </ul>
 *
 * <p>These classes get the {@link dev.hearsay.domain.channel.ChannelNode} with what channels use of
 * their node, or the {@code ChannelSession} that they belong to, and keep in fields what they need
 * of it.
 *
 * <p>Other packages read a {@link dev.hearsay.domain.channel.ChannelView}. {@link
 * dev.hearsay.domain.routing.ChannelAudience} tells to which peers this node may push a message.
 */
@NullMarked
package dev.hearsay.domain.channel;

import org.jspecify.annotations.NullMarked;
