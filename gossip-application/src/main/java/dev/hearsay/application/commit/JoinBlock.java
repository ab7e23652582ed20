// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.commit;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;

/**
 * The configuration block that a node uses to join a channel: the genesis block or a later one. The
 * block is trusted, so its signatures are not verified.
 */
public interface JoinBlock {

  /** Returns the configuration in the block. */
  ChannelConfig config();

  /**
   * Returns the serialized block.
   *
   * @throws SetupException if the block can no longer be read
   */
  Bytes block();

  /** Returns the origin of the block, such as a file name, for use in error messages. */
  String source();

  /** Returns the name of the channel. */
  default ChannelId channel() {
    return config().channel();
  }
}
