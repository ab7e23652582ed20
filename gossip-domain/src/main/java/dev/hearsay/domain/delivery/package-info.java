// SPDX-License-Identifier: Apache-2.0

/**
 * Fetches the blocks of a channel from its orderers.
 *
 * <p>{@link dev.hearsay.domain.delivery.BlockStream} is the entry point: it keeps one orderer
 * sending, and hands the blocks to its {@link dev.hearsay.domain.delivery.DeliveryOwner}, which
 * verifies and stores them. {@code OrdererSelector} remembers how the orderers answered.
 */
@NullMarked
package dev.hearsay.domain.delivery;

import org.jspecify.annotations.NullMarked;
