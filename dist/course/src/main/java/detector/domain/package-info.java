// SPDX-License-Identifier: Apache-2.0

/** The inside of the hexagon: the rules and the ports. */
@NullMarked
package detector.domain;

import org.jspecify.annotations.NullMarked;
