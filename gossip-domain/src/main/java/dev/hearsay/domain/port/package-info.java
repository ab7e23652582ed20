// SPDX-License-Identifier: Apache-2.0

/**
 * The interfaces between the domain and its environment. Each port states what it does not promise,
 * and has a contract test and at least two adapters that pass it.
 *
 * <p>{@link dev.hearsay.domain.port.Comm} is the transport, and {@link
 * dev.hearsay.domain.port.MessageCodec} is the message format. {@link
 * dev.hearsay.domain.port.MessageCryptoService} and {@link dev.hearsay.domain.port.SecurityAdvisor}
 * provide identities and signatures. {@link dev.hearsay.domain.port.Scheduler}, {@link
 * dev.hearsay.domain.port.Randomness} and {@link dev.hearsay.domain.port.Offload} provide timers,
 * random numbers and threads for slow work. {@link dev.hearsay.domain.port.BlockReader} reads the
 * application's ledger. {@link dev.hearsay.domain.port.GossipMetrics} receives all events.
 */
@NullMarked
package dev.hearsay.domain.port;

import org.jspecify.annotations.NullMarked;
