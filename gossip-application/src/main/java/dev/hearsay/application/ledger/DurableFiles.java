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
 * What it takes that files survive a power failure: their content is forced to the disk, and so are
 * the folders in which they are created or renamed.
 */
@InternalApi
public final class DurableFiles {

  private DurableFiles() {}

  @FunctionalInterface
  private interface Action {
    void run() throws IOException;
  }

  /** Returns when a closed file is on the disk with its content and its name. */
  public static void force(Path file) throws IOException {
    uninterrupted(() -> {
      try (FileChannel content = FileChannel.open(file, StandardOpenOption.WRITE)) {
        content.force(true);
      }
    });
    forceName(file);
  }

  /**
   * Returns when everything that was written to a file is on the disk. On macOS, only a channel
   * makes the disk write what it has in memory.
   */
  static void force(FileChannel file) throws IOException {
    uninterrupted(() -> file.force(true));
  }

  /**
   * Returns when the name of a file or folder is on the disk. Does nothing on systems that cannot
   * do this, such as Windows.
   */
  public static void forceName(Path file) throws IOException {
    uninterrupted(() -> {
      Path folder = file.toAbsolutePath().resolveSibling("");
      try (FileChannel names = FileChannel.open(folder, StandardOpenOption.READ)) {
        names.force(true);
      } catch (IOException impossible) {
        // the name is as durable as the system makes it
      }
    });
  }

  /**
   * Creates a folder, and those above it, unless they exist.
   *
   * @throws IOException if that is impossible, for instance since there is a file of this name
   */
  public static void createFolders(Path folder) throws IOException {
    Path above = folder.toAbsolutePath().getParent();
    if (above != null && !Files.isDirectory(folder)) {
      createFolders(above);
      Files.createDirectories(folder);
      forceName(folder);
    }
  }

  /** An interrupt would close the channel, and closing one releases all locks of the file. */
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
