// SPDX-License-Identifier: Apache-2.0
/**
 * The ledger of a channel. {@link dev.hearsay.application.ledger.Follower} sorts the blocks from
 * gossip and other sources, passes them to the ledger, and reports the height to the gossip service
 * through {@link dev.hearsay.application.ledger.ChannelGossip}. {@link
 * dev.hearsay.application.ledger.BlockLog} keeps the blocks in a file.
 *
 * <p>{@link dev.hearsay.application.ledger.LedgerFollower} offers a {@code Follower} to
 * applications that assemble a node by hand, and stores its blocks in a {@link
 * dev.hearsay.application.ledger.BlockSink}. Hearsay's own nodes do not use it.
 */
@NullMarked
package dev.hearsay.application.ledger;

import org.jspecify.annotations.NullMarked;
