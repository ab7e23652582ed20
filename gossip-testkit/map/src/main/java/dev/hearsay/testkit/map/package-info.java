// SPDX-License-Identifier: Apache-2.0

/** Translates the events of a simulation into what the live map shows. */
@InternalApi
@NullMarked
package dev.hearsay.testkit.map;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
