// SPDX-License-Identifier: Apache-2.0

/**
 * Types for working with time. The current time is always passed in as a parameter, so no class in
 * the domain reads a clock.
 */
@NullMarked
package dev.hearsay.domain.time;

import org.jspecify.annotations.NullMarked;
