// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.network;

import dev.hearsay.domain.message.Content.Payload;
import dev.hearsay.peer.LastBlocks;
import java.util.List;

/**
 * A channel's latest blocks. They are kept for peers that are behind, just as an orderer would keep
 * them.
 */
final class RecentBlocks {
  private static final long MAX_BYTES = 4 << 20;

  private final LastBlocks<Payload> blocks =
      new LastBlocks<>(Integer.MAX_VALUE, MAX_BYTES, payload -> payload.block().length());

  /** Adds the next block, evicting the oldest blocks if the total size exceeds the limit. */
  void add(Payload block) {
    blocks.add(block);
  }

  /**
   * Returns the retained blocks from the given number onward. The result always includes the latest
   * block, even if its number is lower.
   */
  List<Payload> from(long number) {
    List<Payload> left =
        blocks.all().reversed().stream().takeWhile(block -> block.number() >= number).toList();
    return left.isEmpty() ? List.of(blocks.all().getLast()) : left.reversed();
  }
}
