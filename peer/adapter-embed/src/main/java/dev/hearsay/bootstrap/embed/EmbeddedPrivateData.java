// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.embed;

import dev.hearsay.application.privatedata.PrivateDataHandler;
import dev.hearsay.application.service.CommitService;
import dev.hearsay.application.service.HeapLimits;
import dev.hearsay.domain.block.BlockRange;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.BlockReader;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.ledger.peer.FabricPrivateDataFormat;
import dev.hearsay.peer.commit.CommitListener;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * Stores the private data that endorsers send to an embedded node. They cannot be told to leave the
 * node out, and fail their endorsements if it rejects the data.
 */
final class EmbeddedPrivateData extends CommitListener.Ignoring implements AutoCloseable {
  private final LazyStores stores;
  private final PrivateDataHandler handler;

  /**
   * Starts to handle private data.
   *
   * @param files the node's channels, each with the file for its private data if it has one
   */
  EmbeddedPrivateData(
      CommitService node, MessageCryptoService crypto, Map<ChannelId, Optional<Path>> files) {
    stores = new LazyStores(files, HeapLimits.ofThisProcess().privateData());
    handler =
        PrivateDataHandler.startAsFallback(node, crypto, stores, new FabricPrivateDataFormat());
  }

  @Override
  public void startsAt(ChannelId channel, long height, BlockReader ledger) {
    if (stores.needsBlocksBelow(channel, height)) {
      handler.resume(channel, height, ledger);
    }
  }

  @Override
  public void skipped(ChannelId channel, BlockRange blocks) {
    if (stores.needsBlocksBelow(channel, blocks.to())) {
      handler.skippedTo(channel, blocks.to());
    }
  }

  @Override
  public void committing(ChannelId channel, long number, Bytes block) {
    if (stores.needsBlocksBelow(channel, number + 1)) {
      handler.committed(channel, number, block);
    }
  }

  @Override
  public void close() {
    try (stores) {
      handler.close();
    }
  }
}
