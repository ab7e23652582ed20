// SPDX-License-Identifier: Apache-2.0

/**
 * Fetches the blocks of a node's channels from the ordering service, as a Fabric leader peer does.
 *
 * <p>Start with {@link dev.hearsay.peer.delivery.ChannelDelivery}, which {@code ChannelLifecycle}
 * starts for each channel that a node leads. With leader election, {@link
 * dev.hearsay.peer.delivery.ChannelCandidate} runs the state machines of {@code
 * domain.peer.election}, which decide when to fetch.
 */
@NullMarked
package dev.hearsay.peer.delivery;

import org.jspecify.annotations.NullMarked;
