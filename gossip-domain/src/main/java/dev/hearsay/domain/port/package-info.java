// SPDX-License-Identifier: Apache-2.0

/**
 * The driven ports: the interfaces that the domain and the application call and adapters implement.
 * Each port states what it does not promise, and has a contract test. {@code
 * docs/reference/ports.md} lists their adapters.
 *
 * <p><b>What you implement.</b> To replace an adapter of the gossip service, implement its port:
 *
 * <ul>
 *   <li>Network: {@link dev.hearsay.domain.port.Comm} and {@link dev.hearsay.domain.port.TlsTrust}.
 *   <li>Cryptography: {@link dev.hearsay.domain.port.MessageCryptoService}, {@link
 *       dev.hearsay.domain.port.SecurityAdvisor} and {@link
 *       dev.hearsay.domain.port.ChannelConfigurations}.
 *   <li>Wire format: {@link dev.hearsay.domain.port.MessageCodec}.
 *   <li>Storing blocks: {@link dev.hearsay.domain.port.ChannelStore}, which is a {@link
 *       dev.hearsay.domain.port.BlockReader}.
 *   <li>Timers, slow work and random numbers: {@link dev.hearsay.domain.port.Scheduler}, {@link
 *       dev.hearsay.domain.port.Offload} and {@link dev.hearsay.domain.port.Randomness}.
 *   <li>Events: {@link dev.hearsay.domain.port.GossipMetrics}.
 * </ul>
 *
 * <p>Only the peer uses {@link dev.hearsay.domain.port.LedgerCrypto}, {@link
 * dev.hearsay.domain.port.Ledger}, {@link dev.hearsay.domain.port.BackfillableLedger}, {@link
 * dev.hearsay.domain.port.BlockFormat}, {@link dev.hearsay.domain.port.OrdererClient} and {@link
 * dev.hearsay.domain.port.TransientStore}. In the source code of {@code peer-application}, the
 * package {@code dev.hearsay.peer} lists them with the peer's other ports.
 *
 * <p>An adapter or a wrapper that compiles is complete: no default method weakens a guarantee. To
 * change only a few methods, extend {@link dev.hearsay.domain.port.ForwardingComm}, {@link
 * dev.hearsay.domain.port.ForwardingCommListener} or {@link
 * dev.hearsay.domain.port.ForwardingCryptoService}.
 *
 * <p><b>What your adapter calls.</b> The node implements {@link
 * dev.hearsay.domain.port.CommListener} and {@link dev.hearsay.domain.port.OrdererListener}, and an
 * adapter reports to them. The rest of the API consists of the four roles that make up {@code
 * MessageCryptoService}, and of the values and exceptions that the ports use.
 *
 * <p><b>Internal.</b> Types and members that are marked {@code InternalApi} can change in any
 * release. The types are the {@link dev.hearsay.domain.port.Compressor} port, {@code
 * AdapterException}, {@code BlockMessages}, {@code CertificateRefusal}, {@code InlineListener} and
 * {@code ListenerGroup}.
 */
@NullMarked
package dev.hearsay.domain.port;

import org.jspecify.annotations.NullMarked;
