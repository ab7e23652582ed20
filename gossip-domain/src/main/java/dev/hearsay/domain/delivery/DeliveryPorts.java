// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.delivery;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.port.OrdererClient;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.domain.port.Scheduler;
import java.util.function.LongSupplier;

/**
 * What a {@link BlockStream} works with.
 *
 * @param client was started, and its events are passed to the stream
 * @param deliveryNumbers returns a number that the client does not know yet
 */
@InternalApi
public record DeliveryPorts(
    OrdererClient client,
    LongSupplier deliveryNumbers,
    Scheduler<? super DeliveryTimer> scheduler,
    Randomness randomness) {}
