// SPDX-License-Identifier: Apache-2.0

/**
 * Load generation for a network of nodes. {@link dev.hearsay.testkit.lab.load.BlockPublisher}
 * publishes blocks at a steady rate, and {@link dev.hearsay.testkit.lab.load.DeliveryTracker}
 * records when each node receives them.
 */
@InternalApi
@NullMarked
package dev.hearsay.testkit.lab.load;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
