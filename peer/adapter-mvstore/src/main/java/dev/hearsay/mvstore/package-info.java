// SPDX-License-Identifier: Apache-2.0
/** Stores private data in a file, using H2's MVStore. */
@NullMarked
package dev.hearsay.mvstore;

import org.jspecify.annotations.NullMarked;
