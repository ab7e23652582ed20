// SPDX-License-Identifier: Apache-2.0

/**
 * The peer: a node that keeps ledgers, built on the gossip service. Start with {@link
 * dev.hearsay.peer.startup.NodeStartup}. This package itself holds only the small types that the
 * peer's use cases and adapters share.
 *
 * <p>The driving ports are {@link dev.hearsay.peer.startup.NodeStartup} and {@link
 * dev.hearsay.peer.startup.FullNode}, and {@link dev.hearsay.peer.operate.PeerAdministration} for
 * an operator's commands. A driven port is declared in the domain, or next to the use case that
 * calls it. In addition to the gossip service's ports, the peer has these:
 *
 * <ul>
 *   <li>Ledgers: {@link dev.hearsay.application.commit.LedgerStore} opens a {@link
 *       dev.hearsay.domain.port.Ledger}, which may be a {@link
 *       dev.hearsay.domain.port.BackfillableLedger}.
 *   <li>Cryptography: {@link dev.hearsay.domain.port.LedgerCrypto}.
 *   <li>Orderers: {@link dev.hearsay.domain.port.OrdererClient}.
 *   <li>Formats: {@link dev.hearsay.domain.port.BlockFormat} and {@link
 *       dev.hearsay.application.privatedata.PrivateDataFormat}.
 *   <li>Private data: {@link dev.hearsay.domain.port.TransientStore}.
 *   <li>Joining channels: {@link dev.hearsay.application.commit.JoinBlock}, {@link
 *       dev.hearsay.peer.participation.JoinBlockSource}, {@link
 *       dev.hearsay.peer.participation.ParticipationStore} and {@link
 *       dev.hearsay.peer.participation.ChannelHost}.
 *   <li>Renewing certificates: {@link dev.hearsay.peer.operate.NodeFactory}.
 *   <li>Events: {@link dev.hearsay.peer.commit.CommitListener}.
 *   <li>Running a channel: {@link dev.hearsay.application.eventloop.EventLoop} runs its state
 *       machines, which reach the gossip service through {@link
 *       dev.hearsay.application.follower.ChannelGossip}. The simulator replaces both.
 * </ul>
 *
 * <p>Besides the gossip service's public API, the peer mainly uses these internal types: {@code
 * CommitService}, {@code Input.Command} and {@code Reply} for commands that only a node with a
 * ledger needs, {@code Feed} to read a subscription without blocking a thread, {@code HeapLimits}
 * to configure the node, and the utilities {@code Closer}, {@code RepeatFilter}, {@code
 * SecureRandomness} and {@code SystemTime}.
 */
@InternalApi
@NullMarked
package dev.hearsay.peer;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
