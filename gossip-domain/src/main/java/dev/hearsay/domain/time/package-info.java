// SPDX-License-Identifier: Apache-2.0

/** Time as a parameter. No class in the domain reads a clock. */
@NullMarked
package dev.hearsay.domain.time;

import org.jspecify.annotations.NullMarked;
