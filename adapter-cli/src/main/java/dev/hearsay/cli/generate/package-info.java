// SPDX-License-Identifier: Apache-2.0

/**
 * {@code hearsay crypto generate} and {@code hearsay channel create}, which write the files of a
 * network.
 */
@NullMarked
package dev.hearsay.cli.generate;

import org.jspecify.annotations.NullMarked;
