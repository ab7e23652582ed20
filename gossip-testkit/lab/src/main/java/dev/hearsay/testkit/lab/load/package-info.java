// SPDX-License-Identifier: Apache-2.0

/**
 * Load for a network of nodes: {@link dev.hearsay.testkit.lab.load.BlockPublisher} publishes blocks
 * at a steady rate, and {@link dev.hearsay.testkit.lab.load.DeliveryTracker} notes when each node
 * receives them.
 */
@NullMarked
package dev.hearsay.testkit.lab.load;

import org.jspecify.annotations.NullMarked;
