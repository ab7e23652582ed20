// SPDX-License-Identifier: Apache-2.0

/**
 * A TCP relay that interrupts and delays the connections between nodes in containers. {@link
 * dev.hearsay.testkit.containers.relay.Relay} is a program in a container of its own, so it works
 * with any container engine and needs no network permissions. It must use nothing but the JDK,
 * since only the classes of this module are copied into the container.
 */
@InternalApi
@NullMarked
package dev.hearsay.testkit.containers.relay;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
