// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.ledger;

import dev.hearsay.domain.InternalApi;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * Utilities that make files survive a power failure. They force two things to disk: the content of
 * a file, and the directory in which the file was created or renamed.
 */
@InternalApi
public final class DurableFiles {

  private DurableFiles() {}

  /** An operation on a file. */
  @FunctionalInterface
  interface Action {
    void run() throws IOException;
  }

  /** Forces the content and the directory entry of a closed file to disk. */
  public static void force(Path file) throws IOException {
    uninterrupted(() -> {
      try (FileChannel content = FileChannel.open(file, StandardOpenOption.WRITE)) {
        content.force(true);
      }
    });
    forceName(file);
  }

  /**
   * Forces a file's written data to disk. This method takes a file channel because, on macOS, only
   * a file channel flushes the drive's write cache.
   */
  static void force(FileChannel file) throws IOException {
    uninterrupted(() -> file.force(true));
  }

  /**
   * Forces the directory entry of a file or directory to disk. Does nothing on systems that do not
   * support this, such as Windows.
   */
  public static void forceName(Path file) throws IOException {
    uninterrupted(() -> {
      Path folder = file.toAbsolutePath().resolveSibling("");
      try (FileChannel names = FileChannel.open(folder, StandardOpenOption.READ)) {
        names.force(true);
      } catch (IOException impossible) {
        // The entry is as durable as this operating system allows.
      }
    });
  }

  /**
   * Creates a directory and any missing parent directories.
   *
   * @throws IOException if that fails, for example because a file with the same name exists
   */
  public static void createFolders(Path folder) throws IOException {
    Path above = folder.toAbsolutePath().getParent();
    if (above != null && !Files.isDirectory(folder)) {
      createFolders(above);
      Files.createDirectories(folder);
      forceName(folder);
    }
  }

  /**
   * Runs an action on a separate thread to shield it from interrupts. An interrupt would close the
   * file channel, and closing any file channel releases all locks on that file.
   */
  private static void uninterrupted(Action action) throws IOException {
    Runnable unchecked =
        () -> {
          try {
            action.run();
          } catch (IOException failure) {
            throw new UncheckedIOException(failure);
          }
        };
    try {
      CompletableFuture.runAsync(unchecked, Thread::startVirtualThread).join();
    } catch (CompletionException failed) {
      if (failed.getCause() instanceof UncheckedIOException cause) {
        throw cause.getCause();
      }
      throw failed;
    }
  }
}
