// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.delivery;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.port.OrdererClient;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.domain.port.Scheduler;
import java.util.function.LongSupplier;

/**
 * The dependencies of a {@link BlockStream}.
 *
 * @param client a started client whose events are passed to the stream
 * @param deliveryNumbers a supplier of delivery numbers that the client has not seen before
 */
@InternalApi
public record DeliveryPorts(
    OrdererClient client,
    LongSupplier deliveryNumbers,
    Scheduler<? super DeliveryTimer> scheduler,
    Randomness randomness) {}
