// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.embed;

import dev.hearsay.application.privatedata.InMemoryTransientStore;
import dev.hearsay.application.privatedata.PrivateDataHandler;
import dev.hearsay.application.service.CommitService;
import dev.hearsay.application.service.HeapLimits;
import dev.hearsay.domain.block.BlockRange;
import dev.hearsay.domain.channel.ChannelView;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.ledger.FabricPrivateDataFormat;
import dev.hearsay.mvstore.MvTransientStore;
import dev.hearsay.peer.commit.CommitListener;
import dev.hearsay.platform.FileNames;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the private data that endorsers send to an embedded node. They cannot be told to leave the
 * node out, and fail their endorsements if it rejects the data.
 */
final class EmbeddedPrivateData extends CommitListener.Ignoring implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");

  private final LazyStores stores;
  private final PrivateDataHandler handler;

  /**
   * Starts to handle private data.
   *
   * @param blockLogs the node's channels, each with its block log if it has one
   */
  EmbeddedPrivateData(
      CommitService node, MessageCryptoService crypto, Map<ChannelId, Optional<Path>> blockLogs) {
    stores =
        new LazyStores(
            channel -> node.view().channel(channel).map(ChannelView::ledgerHeight).orElse(0L));
    long heapShare = HeapLimits.ofThisProcess().privateData() / blockLogs.size();
    blockLogs.forEach((channel, blockLog) ->
        blockLog.ifPresentOrElse(
            log -> storeOnDisk(channel, FileNames.sibling(log, ".private")),
            () ->
                stores.add(
                    channel,
                    () -> new InMemoryTransientStore(heapShare),
                    /* hasOldData= */ false)));
    handler =
        PrivateDataHandler.startAsFallback(node, crypto, stores, new FabricPrivateDataFormat());
  }

  private void storeOnDisk(ChannelId channel, Path file) {
    Consumer<String> warn =
        failure ->
            LOG.warn(
                "{}; until this is fixed, channel '{}' rejects private data", failure, channel);
    stores.add(
        channel,
        () -> MvTransientStore.open(file, PrivateDataHandler.DEFAULT_STORE_BYTES, warn),
        Files.exists(file));
  }

  @Override
  public void startsAfter(ChannelId channel, long joinBlock) {
    skipTo(channel, joinBlock + 1);
  }

  @Override
  public void skipped(ChannelId channel, BlockRange blocks) {
    skipTo(channel, blocks.to());
  }

  private void skipTo(ChannelId channel, long next) {
    if (stores.needsBlocksBelow(channel, next)) {
      handler.skippedTo(channel, next);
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
