// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.mvstore;

import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.peer.privatedata.Table;
import dev.hearsay.domain.peer.privatedata.TransientData;
import dev.hearsay.domain.peer.privatedata.TransientEntry;
import dev.hearsay.domain.port.TransientStore.Purge;
import dev.hearsay.domain.port.TransientStore.WriteSets;
import dev.hearsay.platform.DurableFiles;
import dev.hearsay.platform.FileAccess;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.h2.mvstore.Cursor;
import org.h2.mvstore.DataUtils;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.MVStoreException;
import org.h2.mvstore.type.DataType;
import org.jspecify.annotations.Nullable;

/** The open file of an {@link MvTransientStore}. Confined to one thread. */
final class StoreFile {

  /**
   * Large changes are saved in steps of this many bytes, because unsaved changes are held in
   * memory.
   */
  private static final int STEP_BYTES = 4 << 20;

  /** Parts of the file whose fill rate is below this percentage are compacted. */
  private static final int CONTENT_PERCENT = 90;

  /**
   * The file is compacted only if it is larger than this and more than twice the size of its
   * contents.
   */
  private static final long SMALL_FILE_BYTES = 16 << 20;

  /**
   * The files that this process has open. A file must not be opened twice, because on most systems
   * closing the second handle would release the lock that keeps other processes out.
   */
  private static final Set<Path> OPEN = ConcurrentHashMap.newKeySet();

  /**
   * The name of a marker map that exists as long as unused parts of the file may still contain
   * purged data.
   */
  private static final String PURGED = "purged";

  private final Path file;
  private final CrashSafeFileStore disk;
  private final MVStore store;
  private final MVMap<String, String> index;
  private final TransientData data;

  /** Opened on demand, because that reads the root page, which can hold a large value. */
  private @Nullable MVMap<String, TransientEntry> entries;

  private StoreFile(Path file, CrashSafeFileStore disk, MVStore store, long maxBytes) {
    this.file = file;
    this.disk = disk;
    this.store = store;
    this.index = map("index", TextType.INSTANCE);
    this.data =
        new TransientData(table(this::entries), table(() -> index), maxBytes, this::saveLarge);
  }

  private MVMap<String, TransientEntry> entries() {
    if (entries == null) {
      entries = map("data", new EntryType());
    }
    return entries;
  }

  /**
   * Opens a file, creating it if necessary.
   *
   * @throws UncheckedIOException if that fails; the message is a single line for the operator
   */
  static StoreFile open(Path path, long maxBytes) {
    return open(path, maxBytes, /* checksData= */ true);
  }

  /**
   * Opens a file like {@link #open(Path, long)}.
   *
   * @param checksData whether to read the data's root page now, which detects damage early
   */
  static StoreFile open(Path path, long maxBytes, boolean checksData) {
    try {
      create(path);
      Path file = path.toRealPath();
      if (!OPEN.add(file)) {
        throw new MVStoreException(DataUtils.ERROR_FILE_LOCKED, "it is open in this process");
      }
      try {
        StoreFile opened = start(file, maxBytes, checksData);
        return opened.isToBeRewritten() ? opened.rewrite(maxBytes) : opened;
      } catch (IOException | RuntimeException | Error failure) {
        OPEN.remove(file);
        throw failure;
      }
    } catch (IOException | RuntimeException | OutOfMemoryError | StackOverflowError failure) {
      throw new UncheckedIOException(
          "cannot open transient store " + path + ": " + reason(failure),
          failure instanceof IOException io ? io : new IOException(failure));
    }
  }

  private static StoreFile start(Path file, long maxBytes, boolean checksData) throws IOException {
    CrashSafeFileStore disk = new CrashSafeFileStore();
    MVStore store = disk.openStore(file);
    try {
      if (store.isReadOnly()) {
        throw new IOException("it cannot be written");
      }
      StoreFile opened = new StoreFile(file, disk, store, maxBytes);
      if (checksData) {
        var _ = opened.entries();
      }
      opened.data.repair();
      opened.save();
      return opened;
    } catch (IOException | RuntimeException | Error failure) {
      closeAfterFailure(store);
      throw failure;
    }
  }

  /**
   * Copies all live data to a new file that replaces this one. If that fails, for example because
   * the disk is full, this file stays in use.
   */
  private StoreFile rewrite(long maxBytes) throws IOException {
    Path copy = file.resolveSibling(file.getFileName() + ".new");
    try {
      copyTo(copy, maxBytes);
    } catch (IOException | RuntimeException noSpace) {
      delete(copy);
      return this;
    }
    store.close();
    Files.move(copy, file, StandardCopyOption.ATOMIC_MOVE);
    DurableFiles.forceDirectoryEntry(file);
    return start(file, maxBytes, /* checksData= */ true);
  }

  private void copyTo(Path copy, long maxBytes) throws IOException {
    Files.deleteIfExists(copy);
    create(copy);
    StoreFile target = start(copy, maxBytes, /* checksData= */ true);
    try {
      target.copy(entries(), target.entries());
      target.copy(index, target.index);
      target.save();
    } finally {
      target.store.close();
    }
  }

  private <V> void copy(MVMap<String, V> from, MVMap<String, V> to) {
    for (Cursor<String, V> all = from.cursor(null); all.hasNext(); ) {
      to.put(all.next(), all.getValue());
      saveLarge();
    }
  }

  private static void delete(Path copy) {
    try {
      Files.deleteIfExists(copy);
    } catch (IOException later) {
      // The file will be deleted before the next copy is made.
    }
  }

  /** Returns a message for the operator that describes a failure and how to fix it. */
  static String reason(Throwable failure) {
    if (failure instanceof OutOfMemoryError) {
      return "it is damaged, or the heap is too small; move it aside so that a new store is"
          + " created";
    }
    int code = failure instanceof MVStoreException known ? known.getErrorCode() : 0;
    boolean isDamaged =
        code == DataUtils.ERROR_FILE_CORRUPT
            || code == DataUtils.ERROR_UNSUPPORTED_FORMAT
            || failure.getCause() instanceof EOFException
            || isInconsistency(failure);
    if (isDamaged) {
      return "it is damaged; move it aside so that a new store is created";
    }
    if (code == DataUtils.ERROR_READING_FAILED && failure.getCause() != null) {
      return "it cannot be opened and locked: " + failure.getCause().getMessage();
    }
    return code == DataUtils.ERROR_FILE_LOCKED ? "another node has it open" : failure.toString();
  }

  /**
   * Returns whether a failure indicates corruption. H2 does not keep checksums for values, so
   * corruption can also show up as inconsistent keys or pages.
   */
  private static boolean isInconsistency(Throwable failure) {
    return failure instanceof NoSuchElementException
        || failure instanceof IndexOutOfBoundsException
        || failure instanceof NumberFormatException
        || failure instanceof StackOverflowError;
  }

  private <V> MVMap<String, V> map(String name, DataType<V> values) {
    return store.openMap(
        name, new MVMap.Builder<String, V>().keyType(TextType.INSTANCE).valueType(values));
  }

  private static <V> Table<V> table(Supplier<MVMap<String, V>> map) {
    return new Table<>() {
      @Override
      public Optional<V> get(String key) {
        return Optional.ofNullable(map.get().get(key));
      }

      @Override
      public void put(String key, V value) {
        map.get().put(key, value);
      }

      @Override
      public void remove(String key) {
        map.get().remove(key);
      }

      @Override
      public Optional<String> ceilingKey(String key) {
        return Optional.ofNullable(map.get().ceilingKey(key));
      }
    };
  }

  TransientData data() {
    return data;
  }

  /**
   * Calls {@link TransientData#purge}, and marks the file for rewriting if anything was removed.
   */
  void purge(ChannelId channel, long block, List<Purge> purges, WriteSets writeSets) {
    boolean wasMarked = isToBeRewritten();
    // Set the marker first, because a large change is saved in steps.
    store.openMap(PURGED);
    if (!data.purge(channel, block, purges, writeSets) && !wasMarked) {
      store.removeMap(PURGED);
    }
  }

  /** Returns whether purged data may remain in the file. Reopening the file erases such data. */
  boolean isToBeRewritten() {
    return store.hasMap(PURGED);
  }

  /** Atomically writes to disk all changes made since the last call. */
  void save() {
    if (store.hasUnsavedChanges()) {
      data.seal();
      disk.commit(store);
    }
  }

  /** Saves the channels' heights, which {@link #save} writes only along with other changes. */
  void saveHeights() {
    data.seal();
    save();
  }

  /**
   * Saves the pending changes if they use too much memory. Call this only when the data is in a
   * consistent state.
   */
  void saveLarge() {
    if (store.getUnsavedMemory() > STEP_BYTES) {
      save();
    }
  }

  /** Reclaims unused space, one step at a time. */
  void compact() {
    boolean isSparse = disk.size() > SMALL_FILE_BYTES && disk.size() > 2 * data.bytes();
    if (isSparse && store.compact(CONTENT_PERCENT, STEP_BYTES)) {
      save();
      disk.compactMoveChunks(CONTENT_PERCENT, STEP_BYTES, store);
    }
  }

  /**
   * Trims the caches to fit into the given memory. Returns false if only closing the file helps,
   * because its only entry is too large. H2 keeps a map's root page in memory.
   */
  boolean shrinkTo(long bytes) {
    disk.limitCache(bytes / 2);
    data.limitMemory(bytes / 4);
    return entries == null
        || entries.sizeAsLong() > 1
        || entries.getRootPage().getMemory() <= bytes;
  }

  void close() {
    try {
      store.close();
    } finally {
      OPEN.remove(file);
    }
  }

  /** Closes the file without saving anything. */
  void abandon() {
    try {
      closeAfterFailure(store);
    } finally {
      OPEN.remove(file);
    }
  }

  private static void closeAfterFailure(MVStore store) {
    try {
      store.closeImmediately();
    } catch (MVStoreException secondFailure) {
      // H2 throws despite its Javadoc. The first failure is the one that the operator must see.
    }
  }

  /** Creates a file that only its owner can read, along with its directory. */
  private static void create(Path file) throws IOException {
    FileAccess.OWNER.createDirectory(file.toAbsolutePath().resolveSibling(""));
    if (FileAccess.OWNER.create(file)) {
      DurableFiles.forceOrDelete(file);
    }
  }
}
