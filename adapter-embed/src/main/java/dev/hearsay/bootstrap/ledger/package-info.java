// SPDX-License-Identifier: Apache-2.0

/**
 * The channels of a process, each with its ledger. Four things to know about ledgers:
 *
 * <ul>
 *   <li>{@link dev.hearsay.domain.port.Ledger} is the port: blocks in order, without a gap.
 *   <li>{@link dev.hearsay.application.ledger.BlockLog} keeps them in a file.
 *   <li>{@link dev.hearsay.bootstrap.ledger.ChannelLedger} is what a node does with a ledger: it
 *       applies the configuration in each block, and appends the block.
 *   <li>{@link dev.hearsay.bootstrap.ledger.LedgerLocation} is where it lies, and what happens if
 *       it cannot be used there.
 * </ul>
 *
 * <p>{@link dev.hearsay.bootstrap.ledger.NodeChannels} has a node join the channels. Blocks come
 * from other peers, from orderers by {@link dev.hearsay.bootstrap.ledger.NodeDelivery}, or from an
 * operator or a program by {@link dev.hearsay.bootstrap.ledger.LedgerPublisher}.
 */
@NullMarked
package dev.hearsay.bootstrap.ledger;

import org.jspecify.annotations.NullMarked;
