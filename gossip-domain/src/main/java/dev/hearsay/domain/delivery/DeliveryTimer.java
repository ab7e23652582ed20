// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.delivery;

import dev.hearsay.domain.InternalApi;

/**
 * A timer that wakes a {@link BlockStream} or an {@link OrdererWatch}.
 *
 * @param number the timer's sequence number; only the latest timer has any effect
 */
@InternalApi
public record DeliveryTimer(long number) {}
