// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.ledger;

import dev.hearsay.application.base.Closer;
import dev.hearsay.platform.DurableFiles;
import dev.hearsay.platform.FileAccess;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file that several threads use concurrently, each at its own position.
 *
 * <p>Each concurrent thread gets its own handle to the file, because a shared {@link FileChannel}
 * would be closed if any of the threads were interrupted. All handles stay open until this object
 * is closed, because on most systems closing any of them would release the file lock.
 */
final class SharedFile implements AutoCloseable {

  /** An operation to perform at a position in the file. */
  @FunctionalInterface
  interface Access<T extends @Nullable Object> {
    T run(RandomAccessFile disk) throws IOException;
  }

  /** Locks a file, or returns null if another process holds the lock. */
  @FunctionalInterface
  interface Locking {
    @Nullable FileLock lock(FileChannel file) throws IOException;
  }

  private static final Logger LOG = LoggerFactory.getLogger(BlockLog.class);

  /**
   * The offset of the byte to lock. It is past the end of any file, because Windows prevents other
   * handles from reading or writing a locked region. Earlier versions of Hearsay lock every
   * possible offset, including this one, so old and new versions still exclude each other.
   */
  private static final long LOCKED_BYTE = Long.MAX_VALUE - 1;

  /**
   * The files that this process has locked. They must not be opened a second time, because closing
   * the second handle would release the lock.
   */
  private static final Set<Path> LOCKED = ConcurrentHashMap.newKeySet();

  private final Path path;
  private final RandomAccessFile main;
  private final AsynchronousFileChannel forcing;
  private final ConcurrentLinkedDeque<RandomAccessFile> idle = new ConcurrentLinkedDeque<>();
  private boolean locked;
  private volatile boolean closed;

  /** Opens a file, creating it if necessary. */
  SharedFile(Path path) throws IOException {
    boolean isNew = FileAccess.GROUP.create(path);
    this.main = new RandomAccessFile(path.toFile(), "rw");
    try {
      this.path = path.toRealPath();
      if (isNew) {
        DurableFiles.forceOrDelete(this.path);
      }
      this.forcing = DurableFiles.openForForcing(path);
    } catch (Throwable failure) {
      Closer.closeAfter(failure, main);
      throw failure;
    }
  }

  /**
   * Opens and exclusively locks a file, creating it if necessary.
   *
   * @throws BlockLogInUseException if the file is already open
   */
  static SharedFile locked(Path path) throws IOException {
    return locked(path, SharedFile::tryLock);
  }

  private static @Nullable FileLock tryLock(FileChannel file) throws IOException {
    return file.tryLock(LOCKED_BYTE, 1, false);
  }

  /**
   * Returns whether a file is locked. Also returns true if its file system does not support locks.
   */
  static boolean isInUse(Path path) {
    return isInUse(path, SharedFile::tryLock);
  }

  /** Returns whether a file is locked, using the given locking function. */
  static boolean isInUse(Path path, Locking locking) {
    Locking known =
        file -> {
          try {
            return locking.lock(file);
          } catch (IOException unsupported) {
            return null;
          }
        };
    try {
      locked(path, known).close();
      return false;
    } catch (IOException inUse) {
      return true;
    }
  }

  /**
   * Opens and locks a file with the given locking function, and logs a warning if locking is
   * unsupported. This method is synchronized so that a second caller cannot open and close the file
   * before the first caller has recorded it as locked.
   */
  static synchronized SharedFile locked(Path path, Locking locking) throws IOException {
    if (Files.exists(path) && LOCKED.contains(path.toRealPath())) {
      throw inUseHere();
    }
    SharedFile file = new SharedFile(path);
    try {
      file.lock(locking);
      return file;
    } catch (Throwable failure) {
      Closer.closeAfter(failure, file);
      throw failure;
    }
  }

  private static BlockLogInUseException inUseHere() {
    return new BlockLogInUseException("it is already open in this process");
  }

  private void lock(Locking locking) throws IOException {
    locked = LOCKED.add(path);
    FileLock lock;
    try {
      lock = locking.lock(main.getChannel());
    } catch (OverlappingFileLockException here) {
      throw inUseHere();
    } catch (IOException unsupported) {
      LOG.warn(
          "block log {} is not locked because its file system does not support locking ({}): make"
              + " sure that no other node writes to it",
          path,
          unsupported.getMessage());
      return;
    }
    if (lock == null) {
      throw new BlockLogInUseException("another process has it open");
    }
  }

  /**
   * Returns the file channel that is used for bulk reads. Use it from one thread at a time, and do
   * not close it.
   */
  FileChannel channel() {
    return main.getChannel();
  }

  /** Reads or writes starting at {@code position}. */
  <T extends @Nullable Object> T at(long position, Access<T> access) throws IOException {
    if (closed) {
      throw new IOException("it is closed");
    }
    RandomAccessFile free = idle.poll();
    RandomAccessFile disk = free == null ? new RandomAccessFile(path.toFile(), "rw") : free;
    try {
      disk.seek(position);
      return access.run(disk);
    } finally {
      idle.push(disk);
    }
  }

  byte[] read(long position, int length) throws IOException {
    byte[] bytes = new byte[length];
    return at(
        position,
        disk -> {
          disk.readFully(bytes);
          return bytes;
        });
  }

  void write(long position, byte[] bytes) throws IOException {
    at(
        position,
        disk -> {
          disk.write(bytes);
          return null;
        });
  }

  long length() throws IOException {
    return main.length();
  }

  void truncate(long length) throws IOException {
    main.setLength(length);
  }

  /** Forces all written data to disk. */
  void force() throws IOException {
    forcing.force(true);
  }

  /** Closes the file. No other thread may still be using it. */
  @Override
  public void close() throws IOException {
    closed = true;
    try (main;
        forcing) {
      for (RandomAccessFile disk = idle.poll(); disk != null; disk = idle.poll()) {
        disk.close();
      }
    } finally {
      if (locked) {
        LOCKED.remove(path);
      }
    }
  }
}
