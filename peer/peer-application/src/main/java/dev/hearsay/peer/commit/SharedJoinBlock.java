// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.commit;

import dev.hearsay.application.commit.JoinBlock;
import dev.hearsay.application.judge.ConfigurationPool;
import dev.hearsay.application.judge.ConfigurationPool.SharedBlock;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.Bytes;

/** A join block in memory, whose MSPs are shared with other channels. */
@InternalApi
public record SharedJoinBlock(ChannelConfig config, SharedBlock shared, String source)
    implements JoinBlock {

  /**
   * Reads a join block into memory, so that it stays readable whatever happens to its source.
   *
   * @throws dev.hearsay.application.base.SetupException if the block can no longer be read
   */
  public static JoinBlock load(JoinBlock start, ConfigurationPool pool) {
    ChannelConfig config = pool.share(start.config());
    return new SharedJoinBlock(config, SharedBlock.of(start.block(), config), start.source());
  }

  @Override
  public Bytes block() {
    return shared.bytes();
  }
}
