// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.commit;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;

/**
 * The configuration block from which a node joins a channel: the genesis block, or a later one. It
 * is trusted, so its signatures are not verified.
 */
public interface JoinBlock {

  /** The configuration in the block. */
  ChannelConfig config();

  /**
   * The serialized block.
   *
   * @throws SetupException if it can no longer be read
   */
  Bytes block();

  /** Where the block comes from, such as the name of a file, for error messages. */
  String source();

  /** The name of the channel. */
  default ChannelId channel() {
    return config().channel();
  }
}
