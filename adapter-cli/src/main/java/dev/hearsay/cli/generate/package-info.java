// SPDX-License-Identifier: Apache-2.0

/**
 * {@code hearsay crypto generate} and {@code hearsay channel create}, which write the files of a
 * network.
 */
@InternalApi
@NullMarked
package dev.hearsay.cli.generate;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
