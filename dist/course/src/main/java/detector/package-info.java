// SPDX-License-Identifier: Apache-2.0

/** Exercise 10: the tangled failure detector, and the wiring of the untangled one. */
@NullMarked
package detector;

import org.jspecify.annotations.NullMarked;
