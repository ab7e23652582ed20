// SPDX-License-Identifier: Apache-2.0

/**
 * The route from gossip to the ledger. {@link dev.hearsay.application.follower.Follower} sorts the
 * blocks from gossip and other sources, passes them to the ledger, and reports the height to the
 * gossip service through {@link dev.hearsay.application.follower.ChannelGossip}.
 */
@InternalApi
@NullMarked
package dev.hearsay.application.follower;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.NullMarked;
