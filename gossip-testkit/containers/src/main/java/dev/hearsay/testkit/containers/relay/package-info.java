// SPDX-License-Identifier: Apache-2.0

/**
 * A TCP relay that blocks and delays connections between containerized nodes. {@link
 * dev.hearsay.testkit.containers.relay.Relay} runs as a program in its own container, so it works
 * with any container runtime and does not need network privileges. The relay must depend only on
 * the JDK, because only this module's classes are copied into the container.
 */
@InternalApi
@NullMarked
package dev.hearsay.testkit.containers.relay;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
