// SPDX-License-Identifier: Apache-2.0

/**
 * Fetches the blocks of a node's channels from the ordering service, as a Fabric leader peer does.
 *
 * <p>Start with {@link dev.hearsay.application.delivery.OrdererDelivery}. With leader election,
 * {@code ChannelCandidate} runs the state machines of {@code domain.election}, which decide when to
 * fetch.
 */
@NullMarked
package dev.hearsay.application.delivery;

import org.jspecify.annotations.NullMarked;
