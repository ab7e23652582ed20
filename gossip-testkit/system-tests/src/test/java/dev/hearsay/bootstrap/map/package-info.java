// SPDX-License-Identifier: Apache-2.0

/** Tests of the live map as this program serves it, in a real browser. */
@NullMarked
package dev.hearsay.bootstrap.map;

import org.jspecify.annotations.NullMarked;
