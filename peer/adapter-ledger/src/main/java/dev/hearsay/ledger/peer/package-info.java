// SPDX-License-Identifier: Apache-2.0

/**
 * Stores ledgers in block log files, and reads the configuration blocks that a node uses to join
 * its channels. {@link dev.hearsay.ledger.peer.BlockLogDirectory} and {@link
 * dev.hearsay.ledger.peer.BlockLogFile} implement {@link
 * dev.hearsay.application.commit.LedgerStore}. {@link dev.hearsay.ledger.BlockLog} has the file
 * format and the recovery after a crash.
 */
@NullMarked
package dev.hearsay.ledger.peer;

import org.jspecify.annotations.NullMarked;
