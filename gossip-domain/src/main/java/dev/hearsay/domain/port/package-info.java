// SPDX-License-Identifier: Apache-2.0

/**
 * The interfaces between the domain and its environment. Each port states what it does not promise,
 * and has a contract test. {@code docs/architecture.md} lists their adapters.
 *
 * <ul>
 *   <li>Network: {@link dev.hearsay.domain.port.Comm}, {@link dev.hearsay.domain.port.TlsTrust} and
 *       {@link dev.hearsay.domain.port.OrdererClient}.
 *   <li>Formats: {@link dev.hearsay.domain.port.MessageCodec} and {@link
 *       dev.hearsay.domain.port.BlockFormat}.
 *   <li>Cryptography: {@link dev.hearsay.domain.port.MessageCryptoService}, {@link
 *       dev.hearsay.domain.port.SecurityAdvisor} and {@link
 *       dev.hearsay.domain.port.ChannelConfigurations}.
 *   <li>Storage: {@link dev.hearsay.domain.port.Ledger}, {@link
 *       dev.hearsay.domain.port.BlockReader} and {@link dev.hearsay.domain.port.TransientStore}.
 *   <li>The node loop: {@link dev.hearsay.domain.port.Scheduler}, {@link
 *       dev.hearsay.domain.port.Offload} and {@link dev.hearsay.domain.port.Randomness}.
 *   <li>Events: {@link dev.hearsay.domain.port.GossipMetrics}.
 * </ul>
 */
@NullMarked
package dev.hearsay.domain.port;

import org.jspecify.annotations.NullMarked;
