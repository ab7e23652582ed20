// SPDX-License-Identifier: Apache-2.0

/**
 * The two services of the operating system that all modules must use in the same way: threads and
 * durable files. This is the only package of the application that every driven adapter may use.
 */
@InternalApi
@NullMarked
package dev.hearsay.application.platform;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
