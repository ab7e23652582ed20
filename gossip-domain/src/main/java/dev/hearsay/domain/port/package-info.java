// SPDX-License-Identifier: Apache-2.0

/**
 * The driven ports: the interfaces that the domain and the application call and adapters implement.
 * Each port states what it does not promise, and has a contract test. {@code
 * docs/reference/ports.md} lists their adapters.
 *
 * <p>These are all the driven ports of the gossip service:
 *
 * <ul>
 *   <li>Network: {@link dev.hearsay.domain.port.Comm} and {@link dev.hearsay.domain.port.TlsTrust}.
 *   <li>Cryptography: {@link dev.hearsay.domain.port.MessageCryptoService}, {@link
 *       dev.hearsay.domain.port.SecurityAdvisor} and {@link
 *       dev.hearsay.domain.port.ChannelConfigurations}.
 *   <li>Formats: {@link dev.hearsay.domain.port.MessageCodec} and {@link
 *       dev.hearsay.domain.port.Compressor}.
 *   <li>Reading stored blocks: {@link dev.hearsay.domain.port.BlockReader}.
 *   <li>Timers, slow work and random numbers: {@link dev.hearsay.domain.port.Scheduler}, {@link
 *       dev.hearsay.domain.port.Offload} and {@link dev.hearsay.domain.port.Randomness}.
 *   <li>Events: {@link dev.hearsay.domain.port.GossipMetrics}.
 * </ul>
 *
 * <p>Only the peer uses {@link dev.hearsay.domain.port.Ledger}, {@link
 * dev.hearsay.domain.port.BackfillableLedger}, {@link dev.hearsay.domain.port.BlockFormat}, {@link
 * dev.hearsay.domain.port.OrdererClient} and {@link dev.hearsay.domain.port.TransientStore}. In the
 * source code of {@code peer-application}, the package {@code dev.hearsay.application.peer} lists
 * them with the peer's other ports.
 *
 * <p>The remaining types are not ports. They are the roles that make up {@code
 * MessageCryptoService}, the listeners and values that ports pass, base classes for wrappers, and
 * helpers for calling a port.
 */
@NullMarked
package dev.hearsay.domain.port;

import org.jspecify.annotations.NullMarked;
