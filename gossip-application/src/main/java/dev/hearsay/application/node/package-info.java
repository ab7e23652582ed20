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
 * <p><b>What you implement.</b> Most applications implement nothing here. To observe every step, as
 * recording does, supply a {@link dev.hearsay.application.node.NodeMaker} that wraps a {@link
 * dev.hearsay.application.node.GossipNode} in your own {@link
 * dev.hearsay.application.node.DrivenNode}. Pass each input on unchanged, and do the same with the
 * {@link dev.hearsay.application.node.NodeEnvironment} and its {@link
 * dev.hearsay.application.node.Replies}.
 *
 * <p><b>Internal.</b> The package-private classes, and the types and members that are marked {@code
 * InternalApi}, such as {@code Ingress}, {@code Output} and {@code Reply}, can change in any
 * release. {@code NodeComponents} creates the components, {@code MessageRouter} dispatches the
 * messages from peers, and {@code PeerCommands} has the commands that only the peer uses.
 *
 * <p><b>Only for compatibility.</b> The signature of {@code NodeMaker} is API and cannot gain
 * parameters, so the internal {@code BuiltInMaker} supplies the compressor and the internal
 * settings, and is detected by its type. Do not copy this: pass a new dependency as a parameter.
 */
@NullMarked
package dev.hearsay.application.node;

import org.jspecify.annotations.NullMarked;
