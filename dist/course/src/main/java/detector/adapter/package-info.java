// SPDX-License-Identifier: Apache-2.0

/** The outside of the hexagon: the adapters that implement the driven ports. */
@NullMarked
package detector.adapter;

import org.jspecify.annotations.NullMarked;
