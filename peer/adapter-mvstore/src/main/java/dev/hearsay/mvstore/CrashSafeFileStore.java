// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.mvstore;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.h2.mvstore.DataUtils;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.SFChunk;
import org.h2.mvstore.SingleFileStore;
import org.h2.mvstore.WriteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * An MVStore file whose header always points to the last commit on disk.
 *
 * <p>H2 writes each commit as a chunk and normally updates the header only occasionally. After a
 * crash, H2 finds the last commit by following links from chunk to chunk, starting at the header.
 * If a store reuses free space right away, it overwrites those links. Without an up-to-date header,
 * a crash during one commit could therefore silently undo earlier commits. This class relies on H2
 * internals, which {@code CrashRecoveryTest} checks.
 */
class CrashSafeFileStore extends SingleFileStore {

  private static final int CACHE_MEGABYTES = 4;

  /**
   * The name of a header field. If this field is set, H2 removes it and rewrites the header the
   * next time it writes a chunk.
   */
  private static final String CLEAN_SHUTDOWN = "clean";

  /** The room in a write buffer for H2's own pages, and for the padding of a chunk. */
  private static final int CHUNK_OVERHEAD_BYTES = 32 << 10;

  /** The bytes that had been read and written when the cache was last cleared. */
  private long clearedAt;

  CrashSafeFileStore() {
    super(new HashMap<>(Map.of("cacheSize", CACHE_MEGABYTES)));
  }

  /**
   * Opens a store that writes to disk only when {@link #commit} is called. Closing the store closes
   * this file.
   */
  MVStore openStore(Path file) {
    open(file.toString(), false, null);
    try {
      MVStore store =
          new MVStore.Builder()
              .adoptFileStore(this)
              .autoCommitDisabled()
              // Otherwise, H2 commits automatically when many changes are pending.
              .autoCommitBufferSize(0)
              .open();
      // Recovery never needs an earlier version.
      store.setRetentionTime(0);
      store.setVersionsToKeep(0);
      return store;
    } catch (RuntimeException | Error failure) {
      close();
      throw failure;
    }
  }

  /** Commits the unsaved changes in this file's store and flushes them to disk. */
  void commit(MVStore store) {
    storeHeader.put(CLEAN_SHUTDOWN, 1);
    try {
      store.commit();
    } finally {
      storeHeader.remove(CLEAN_SHUTDOWN);
    }
    sync();
  }

  /**
   * Clears the page cache if it may exceed the limit. H2 sizes and measures its cache only in whole
   * megabytes, but every cached page has been read or written.
   */
  void limitCache(long bytes) {
    long transferred = readBytes.get() + writeBytes.get();
    if (Math.min(transferred - clearedAt, CACHE_MEGABYTES << 20) > bytes) {
      setCacheSize(CACHE_MEGABYTES); // This clears the cache.
      clearedAt = transferred;
    }
  }

  /** Returns a buffer for one commit. H2 would keep one of 1 to 4 MiB for each open file. */
  @Override
  public WriteBuffer getWriteBuffer() {
    return new WriteBuffer(getMvStore().getUnsavedMemory() + CHUNK_OVERHEAD_BYTES);
  }

  @Override
  public void releaseWriteBuffer(WriteBuffer buffer) {}

  /** Keeps the header from reaching the disk before the chunk that it points to. */
  @Override
  protected void writeFully(@Nullable SFChunk chunk, long position, ByteBuffer content) {
    if (position == 0) {
      sync();
    }
    super.writeFully(chunk, position, content);
  }

  /** Rejects a corrupt length value before H2 allocates a buffer of that size. */
  @Override
  public ByteBuffer readFully(@Nullable SFChunk chunk, long position, int length) {
    if (length > size()) {
      throw DataUtils.newMVStoreException(
          DataUtils.ERROR_FILE_CORRUPT, "the file has {0} bytes, not {1}", size(), length);
    }
    return super.readFully(chunk, position, length);
  }
}
