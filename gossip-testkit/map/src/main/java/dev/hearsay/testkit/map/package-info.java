// SPDX-License-Identifier: Apache-2.0

/** Translates the events of a simulation into what the live map shows. */
@NullMarked
package dev.hearsay.testkit.map;

import org.jspecify.annotations.NullMarked;
