// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.delivery;

import dev.hearsay.domain.InternalApi;

/**
 * Wakes a {@link BlockStream}.
 *
 * @param number grows with each timer; only the last one has an effect
 */
@InternalApi
public record DeliveryTimer(long number) {}
