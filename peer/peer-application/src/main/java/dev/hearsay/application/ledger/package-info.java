// SPDX-License-Identifier: Apache-2.0
/**
 * The ledger of a channel. {@link dev.hearsay.application.ledger.Follower} sorts the blocks from
 * gossip and other sources, passes them to the ledger, and reports the height to the gossip service
 * through {@link dev.hearsay.application.ledger.ChannelGossip}. {@link
 * dev.hearsay.ledger.BlockLog} keeps the blocks in a file.
 */
@NullMarked
package dev.hearsay.application.ledger;

import org.jspecify.annotations.NullMarked;
