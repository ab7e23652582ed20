// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.commit;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.domain.InternalApi;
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

  /** Returns what distinguishes this block from other join blocks. Reads no file. */
  @InternalApi
  default Version version() {
    return new Version(config().sequence(), config().hashCode());
  }

  /**
   * Identifies a configuration of a channel without retaining it.
   *
   * @param sequence the configuration's unsigned sequence number
   * @param hash the configuration's hash code
   */
  @InternalApi
  record Version(long sequence, int hash) {}
}
