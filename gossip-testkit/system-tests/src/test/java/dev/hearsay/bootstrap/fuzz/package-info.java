// SPDX-License-Identifier: Apache-2.0

/**
 * Tests that no input crashes a parser or makes it allocate much more memory than the input's size.
 *
 * <p>A class named {@code *FuzzTest} is a Jazzer target that generates its own seeds. The build
 * replays the seeds as regression tests, and {@code .ci/fuzz} mutates them. A class named {@code
 * *AllocationTest} measures the most expensive known inputs against an {@link
 * dev.hearsay.bootstrap.fuzz.AllocationLimit}.
 */
@NullMarked
package dev.hearsay.bootstrap.fuzz;

import org.jspecify.annotations.NullMarked;
