// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.peer.commit;

import dev.hearsay.application.commit.JoinBlock;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.Bytes;

/** A join block that is held in memory, so it stays readable whatever happens to its source. */
@InternalApi
public record LoadedJoinBlock(ChannelConfig config, Bytes block, String source)
    implements JoinBlock {}
