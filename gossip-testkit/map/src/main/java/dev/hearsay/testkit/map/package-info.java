// SPDX-License-Identifier: Apache-2.0

/** Translates a simulation's events into observations for the live map. */
@InternalApi
@NullMarked
package dev.hearsay.testkit.map;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
