// SPDX-License-Identifier: Apache-2.0

/** The checks for exercise 10. They test the student's tests by planting bugs. */
@NullMarked
package course.hexagon;

import org.jspecify.annotations.NullMarked;
