// SPDX-License-Identifier: Apache-2.0

/**
 * Fetches a channel's blocks from its orderers.
 *
 * <p>{@link dev.hearsay.domain.peer.delivery.BlockStream} is the entry point. It streams blocks
 * from one orderer at a time and passes them to its {@link
 * dev.hearsay.domain.peer.delivery.DeliveryOwner}, which verifies and stores them. {@code
 * Suspicion} decides when to leave an orderer that has not failed. {@code OrdererWatch} finds out
 * whether the next block exists, and {@code OrdererSelector} tracks how each orderer has responded.
 */
@NullMarked
package dev.hearsay.domain.peer.delivery;

import org.jspecify.annotations.NullMarked;
