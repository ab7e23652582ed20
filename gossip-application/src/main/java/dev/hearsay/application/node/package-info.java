// SPDX-License-Identifier: Apache-2.0

/**
 * The gossip service's use cases, and the node that runs them.
 *
 * <p><b>Use cases.</b> Each one is a package-private class, confined to the node loop, whose
 * constructor lists what it needs. {@code CommandHandler} dispatches to them:
 *
 * <ul>
 *   <li>{@code JoinChannel} and {@code LeaveChannel}
 *   <li>{@code Publish}, for blocks and leadership messages
 *   <li>{@code Send}, for messages to particular peers
 *   <li>{@code Subscribe}
 *   <li>{@code Revalidate}, for identities
 *   <li>{@code Stop}
 * </ul>
 *
 * <p>{@link dev.hearsay.application.node.GossipNode#step} handles an {@link
 * dev.hearsay.application.node.Input} by updating the state and sending messages through the ports.
 * A node has no thread of its own, so the same code runs in production and in virtual time.
 *
 * <p><b>What you use.</b> An application calls {@code GossipService} instead of the node, and needs
 * only the values in this package:
 *
 * <ul>
 *   <li>To start a node: {@link dev.hearsay.application.node.NodePorts}, and {@link
 *       dev.hearsay.application.node.NodeSettings} with its parts {@link
 *       dev.hearsay.application.node.ServiceSettings}, {@link
 *       dev.hearsay.application.node.TrustSettings}, {@link
 *       dev.hearsay.application.node.CheckSettings} and {@link dev.hearsay.application.node.Load}.
 *   <li>In calls and their results: {@link dev.hearsay.application.node.Interest}, {@link
 *       dev.hearsay.application.node.ChannelMessage}, {@link
 *       dev.hearsay.application.node.AckReport} and {@link dev.hearsay.application.node.NodeView}.
 * </ul>
 *
 * <p><b>Internal.</b> The package-private classes, and the types and members that are marked {@code
 * InternalApi}, such as {@code Ingress}, {@code Output} and {@code Reply}, can change in any
 * release. {@code NodeComponents} creates the components, {@code MessageRouter} dispatches the
 * messages from peers, and {@code PeerCommands} has the commands that only the peer uses.
 */
@NullMarked
package dev.hearsay.application.node;

import org.jspecify.annotations.NullMarked;
