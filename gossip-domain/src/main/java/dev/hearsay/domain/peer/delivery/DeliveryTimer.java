// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.peer.delivery;

import dev.hearsay.domain.InternalApi;

/**
 * A timer that wakes a {@link BlockStream} or an {@link OrdererWatch}. Each of them recognizes the
 * instance that it has scheduled last, and ignores all others.
 */
@InternalApi
public final class DeliveryTimer {
  DeliveryTimer() {}
}
