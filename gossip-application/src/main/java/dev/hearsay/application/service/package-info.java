// SPDX-License-Identifier: Apache-2.0

/**
 * The driving port, through which an application uses a node, and the thread that runs the node.
 *
 * <p><b>What you call.</b> Start with {@link dev.hearsay.application.service.GossipService}, which
 * inherits Fabric's methods from {@link dev.hearsay.application.service.FabricGossipApi}. Get one
 * from the Guice module {@code GossipModule}, or call {@link
 * dev.hearsay.application.service.RunningNode#start} with a {@link
 * dev.hearsay.application.service.NodeRuntime}. The rest of the API supports its methods:
 *
 * <ul>
 *   <li>Following a channel: a {@link dev.hearsay.application.service.ChannelLog} keeps the blocks
 *       in a store, such as an {@link dev.hearsay.application.service.InMemoryChannelStore}, and
 *       passes them to a {@link dev.hearsay.application.service.BlockConsumer}.
 *   <li>Waiting for a stage: {@link dev.hearsay.application.service.Await}.
 *   <li>Receiving: a {@link dev.hearsay.application.service.Subscription} yields the messages that
 *       a {@link dev.hearsay.application.service.MessageFilter} selects, such as an {@link
 *       dev.hearsay.application.service.IncomingMessage}.
 *   <li>Selecting peers: {@link dev.hearsay.application.service.SendCriteria} and {@link
 *       dev.hearsay.application.service.PeerSignature}.
 *   <li>Failures: the exceptions in this package.
 * </ul>
 *
 * <p><b>What you implement.</b> Most applications implement nothing here. To replace a node's
 * timers or offloading, implement the factories in {@link
 * dev.hearsay.application.service.LoopPorts}, whose adapters report to a {@link
 * dev.hearsay.application.service.NodeInbox}.
 *
 * <p><b>Internal.</b> The package-private classes, and the types and members that are marked {@code
 * InternalApi}, can change in any release. {@code NodeApi} turns calls into commands, {@code
 * CommandSender} matches them with their replies, and {@code SubscriptionQueues} and {@code
 * EventListeners} keep the application's code off the node loop. {@code CommitService} has the
 * operations that only the peer needs. {@code docs/tour.md} follows one call through the code.
 */
@NullMarked
package dev.hearsay.application.service;

import org.jspecify.annotations.NullMarked;
