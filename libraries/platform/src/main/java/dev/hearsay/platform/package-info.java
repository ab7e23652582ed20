// SPDX-License-Identifier: Apache-2.0

/**
 * The services of the operating system and the JVM that all modules must use in the same way:
 * threads, durable files and weak references.
 */
@InternalApi
@NullMarked
package dev.hearsay.platform;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
