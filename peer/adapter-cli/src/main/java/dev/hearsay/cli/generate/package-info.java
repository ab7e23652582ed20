// SPDX-License-Identifier: Apache-2.0

/**
 * The {@code hearsay crypto generate} and {@code hearsay channel create} commands, which write the
 * files for a network.
 */
@InternalApi
@NullMarked
package dev.hearsay.cli.generate;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
