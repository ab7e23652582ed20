// SPDX-License-Identifier: Apache-2.0

/**
 * Tests of the course. They quote the sample solutions, so {@code dist/handout} omits this package.
 */
@NullMarked
package dev.hearsay.course;

import org.jspecify.annotations.NullMarked;
