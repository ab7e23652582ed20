// SPDX-License-Identifier: Apache-2.0

/**
 * The Hyperledger Fabric gossip protocol, with no threads, clocks, randomness or I/O of its own.
 *
 * <p>Start with {@link dev.hearsay.domain.id} and {@link dev.hearsay.domain.message} for the
 * vocabulary, and {@link dev.hearsay.domain.port} for what the core needs from its environment.
 * Then read the components: {@link dev.hearsay.domain.connection}, {@link
 * dev.hearsay.domain.discovery} and {@link dev.hearsay.domain.channel}.
 */
@NullMarked
package dev.hearsay.domain;

import org.jspecify.annotations.NullMarked;
