// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.peer.delivery;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.port.OrdererClient;
import dev.hearsay.domain.port.Scheduler;
import java.util.function.LongSupplier;

/**
 * The dependencies of a {@link BlockStream} or an {@link OrdererWatch}.
 *
 * @param client a started client whose events are passed to the stream or the watch
 * @param deliveryNumbers a supplier of delivery numbers that the client has not seen before
 * @param selector the orderers' failures so far, which may outlive the stream
 */
@InternalApi
public record DeliveryPorts(
    OrdererClient client,
    LongSupplier deliveryNumbers,
    Scheduler<? super DeliveryTimer> scheduler,
    OrdererSelector selector) {

  /** Returns the same ports with a selector of their own, whose backoffs delay nobody else. */
  DeliveryPorts withNewSelector() {
    return new DeliveryPorts(client, deliveryNumbers, scheduler, selector.withoutHistory());
  }
}
