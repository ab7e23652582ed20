// SPDX-License-Identifier: Apache-2.0

/**
 * The route from gossip to the ledger. {@link dev.hearsay.peer.follower.Follower} sorts the blocks
 * from gossip and other sources, passes them to the ledger, and reports the height to the gossip
 * service through {@link dev.hearsay.peer.follower.ChannelGossip}.
 */
@NullMarked
package dev.hearsay.peer.follower;

import org.jspecify.annotations.NullMarked;
