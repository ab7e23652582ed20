// SPDX-License-Identifier: Apache-2.0

/**
 * Stores ledgers in block log files, and reads the configuration blocks that a node uses to join
 * its channels. {@link dev.hearsay.ledger.BlockLogDirectory} and {@link
 * dev.hearsay.ledger.BlockLogFile} implement {@link dev.hearsay.application.commit.LedgerStore}.
 * {@link dev.hearsay.ledger.BlockLog} has the file format and the recovery after a crash.
 */
@NullMarked
package dev.hearsay.ledger;

import org.jspecify.annotations.NullMarked;
