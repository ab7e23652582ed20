// SPDX-License-Identifier: Apache-2.0

/** The {@code hearsay play} command, which opens {@code hearsay.html} in a browser. */
@InternalApi
@NullMarked
package dev.hearsay.testkit.lab.play;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
