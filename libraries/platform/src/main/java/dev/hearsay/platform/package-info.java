// SPDX-License-Identifier: Apache-2.0

/**
 * The two services of the operating system that all modules must use in the same way: threads and
 * durable files.
 */
@InternalApi
@NullMarked
package dev.hearsay.platform;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
