// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.embed;

import dev.hearsay.application.privatedata.InMemoryTransientStore;
import dev.hearsay.application.privatedata.PrivateDataHandler;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.Content.PrivatePayload;
import dev.hearsay.domain.port.TransientStore;
import dev.hearsay.domain.port.TransientStore.Lifetime;
import dev.hearsay.domain.port.TransientStore.Outcome;
import dev.hearsay.domain.port.TransientStore.Purge;
import dev.hearsay.domain.port.TransientStore.WriteSets;
import dev.hearsay.mvstore.MvTransientStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The private data stores of an embedded node's channels, which share one part of the heap. A file
 * is opened when it first gets data, so that the many channels without private data need no file
 * and no memory, and do not have their blocks parsed. Thread-safe.
 */
final class LazyStores implements TransientStore {
  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");

  private final Map<ChannelId, Optional<Path>> paths;

  /** The store of all channels that have no file. */
  private final TransientStore memory;

  /** The memory that the open files divide equally. */
  private final long fileMemoryBytes;

  /** The channels that have no data, each with the first block after those that it has ignored. */
  private final Map<ChannelId, Long> unused = new ConcurrentHashMap<>();

  // The remaining fields are guarded by this object.
  private final Map<Path, MvTransientStore> files = new HashMap<>();
  private boolean isClosed;

  /**
   * Creates the stores without opening a file.
   *
   * @param paths the channels, at least one, each with its file if it has one. Channels can share a
   *     file
   * @param heapBytes the memory for all stores together
   */
  LazyStores(Map<ChannelId, Optional<Path>> paths, long heapBytes) {
    this.paths = paths;
    long onDisk = paths.values().stream().filter(Optional::isPresent).count();
    this.fileMemoryBytes = heapBytes / paths.size() * onDisk;
    this.memory = new InMemoryTransientStore(heapBytes - fileMemoryBytes);
    paths.forEach((channel, path) -> {
      if (path.filter(Files::exists).isEmpty()) {
        unused.put(channel, 0L);
      }
    });
  }

  /**
   * Returns whether a channel's store is in use. If it is not, the blocks below {@code next} count
   * as skipped.
   */
  boolean needsBlocksBelow(ChannelId channel, long next) {
    return unused.replace(channel, next) == null;
  }

  private boolean isInUse(ChannelId channel) {
    return paths.containsKey(channel) && !unused.containsKey(channel);
  }

  private synchronized TransientStore of(ChannelId channel) {
    if (isClosed) {
      throw new IllegalStateException("the node has stopped");
    }
    return Objects.requireNonNull(paths.get(channel))
        .map(path -> open(channel, path))
        .orElse(memory);
  }

  private TransientStore open(ChannelId channel, Path path) {
    if (!files.containsKey(path)) {
      Consumer<String> warn =
          failure ->
              LOG.warn(
                  "{}; until this is fixed, channel '{}' rejects private data", failure, channel);
      files.put(path, MvTransientStore.open(path, PrivateDataHandler.DEFAULT_STORE_BYTES, warn));
      files.values().forEach(file -> file.limitMemory(fileMemoryBytes / files.size()));
    }
    return Objects.requireNonNull(files.get(path));
  }

  @Override
  public Outcome put(
      ChannelId channel, PrivatePayload data, Lifetime lifetime, WriteSets writeSets) {
    if (!paths.containsKey(channel)) {
      // The application has joined this channel through the gossip service.
      return new Outcome.Refused("this node does not store private data");
    }
    // The ignored blocks may contain purges. The channel's next block waits for this step.
    unused.computeIfPresent(
        channel,
        (_, next) -> {
          skippedTo(channel, next);
          return null;
        });
    return of(channel).put(channel, data, lifetime, writeSets);
  }

  @Override
  public List<PrivatePayload> find(
      ChannelId channel, String txId, String namespace, String collection) {
    return isInUse(channel) ? of(channel).find(channel, txId, namespace, collection) : List.of();
  }

  @Override
  public Optional<String> txIdAt(ChannelId channel, long block, long position) {
    return isInUse(channel) ? of(channel).txIdAt(channel, block, position) : Optional.empty();
  }

  @Override
  public void committed(ChannelId channel, long block, List<String> txIds) {
    of(channel).committed(channel, block, txIds);
  }

  @Override
  public void skippedTo(ChannelId channel, long next) {
    of(channel).skippedTo(channel, next);
  }

  @Override
  public void purge(ChannelId channel, long block, List<Purge> purges, WriteSets writeSets) {
    of(channel).purge(channel, block, purges, writeSets);
  }

  @Override
  public void processed(ChannelId channel, long height) {
    of(channel).processed(channel, height);
  }

  @Override
  public long resume(ChannelId channel, long height) {
    return of(channel).resume(channel, height);
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    files.values().forEach(TransientStore::close);
  }
}
