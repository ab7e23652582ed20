// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.domain.id.Bytes;

/**
 * The application's code for the blocks of a {@link ChannelLog}. It is called for one block at a
 * time, on a thread that belongs to the log. It may take any time, and may call the node or the
 * log.
 */
@FunctionalInterface
public interface BlockConsumer {

  /**
   * Processes a block that is durable in the store. Only after a crash may the last blocks be
   * passed again.
   *
   * @param number the block number, unsigned
   * @throws Exception to get the same block again, at once and then every second
   */
  void accept(long number, Bytes block) throws Exception;
}
