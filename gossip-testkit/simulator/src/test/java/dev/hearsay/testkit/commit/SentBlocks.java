// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.commit;

import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.parts.BlockParts;
import dev.hearsay.domain.port.BlockMessages;
import dev.hearsay.testkit.simulation.SentMessage;
import dev.hearsay.testkit.simulation.Simulation;
import java.util.stream.Stream;

/** Finds the blocks that a message discloses. */
final class SentBlocks {
  private SentBlocks() {}

  /** Returns the numbers of the blocks that a message contains, in whole or in part. */
  static Stream<Long> numbersIn(Simulation simulation, SentMessage sent) {
    if (BlockParts.isPartMessage(sent.message().message())
        && sent.content() instanceof Content.DataUpdate part
        && simulation.decode(part.data().getFirst()).content()
            instanceof Content.DataDigest manifest) {
      return Stream.of(manifest.nonce());
    }
    return BlockMessages.blocksIn(simulation.codec(), sent.envelope()).stream()
        .map(block -> block.number());
  }
}
