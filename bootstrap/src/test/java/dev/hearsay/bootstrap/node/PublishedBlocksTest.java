// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.service.CommitService;
import dev.hearsay.crypto.block.BlockMaker;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.fixtures.SealCrypto;
import dev.hearsay.fixtures.StubbedNode;
import dev.hearsay.ledger.peer.ChannelFile;
import dev.hearsay.peer.operate.PublishedBlocks;
import dev.hearsay.wire.config.FabricBlockFormat;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class PublishedBlocksTest {
  @TempDir private Path temporary;

  @Test
  void nextNodePublishesBlocksWithAnyHashesAgain() {
    NodeFolder network = new NodeFolder(temporary);
    ChannelFile genesis = network.channels("mychannel").getFirst();
    BlockMaker orderer = network.blockMaker(genesis.channel());
    SealCrypto crypto = new SealCrypto(network.peer(0).mspFolder(), "SHA3-256");
    Bytes block = crypto.seal(orderer.next(10).serialized(), SealCrypto.ZEROS, genesis.config());
    PublishedBlocks published = new PublishedBlocks(new FabricBlockFormat());
    List<Object> repeated = new ArrayList<>();

    published.add(genesis.channel(), block);
    published.republish(nodeThatNotes(repeated));

    assertThat(repeated).containsExactly(genesis.channel(), 1L, block);
  }

  /** Notes channel, number and bytes of each block that it is to publish. */
  private static CommitService nodeThatNotes(List<Object> arguments) {
    return StubbedNode.with(
        "gossipBlock",
        given -> {
          arguments.addAll(given.subList(0, 3));
          return CompletableFuture.completedStage(null);
        });
  }
}
