// SPDX-License-Identifier: Apache-2.0

/**
 * Stores blocks on disk. {@link dev.hearsay.ledger.BlockLog} has the file format and the recovery
 * after a crash.
 */
@NullMarked
package dev.hearsay.ledger;

import org.jspecify.annotations.NullMarked;
