// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.network;

import dev.hearsay.application.base.LastBlocks;
import dev.hearsay.domain.message.Content.Payload;
import java.util.List;

/** The latest blocks of a channel, as an orderer has them for peers that lack some. */
final class RecentBlocks {
  private static final long MAX_BYTES = 4 << 20;

  private final LastBlocks<Payload> blocks =
      new LastBlocks<>(Integer.MAX_VALUE, MAX_BYTES, payload -> payload.block().length());

  /** Adds the next block, and removes the oldest ones if all together are too large. */
  void add(Payload block) {
    blocks.add(block);
  }

  /** The blocks from this number on that are left; at least the last one. */
  List<Payload> from(long number) {
    List<Payload> left =
        blocks.all().reversed().stream().takeWhile(block -> block.number() >= number).toList();
    return left.isEmpty() ? List.of(blocks.all().getLast()) : left.reversed();
  }
}
