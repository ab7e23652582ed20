// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.platform;

import dev.hearsay.domain.id.Bytes;
import java.io.IOException;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Utilities that make files survive a power failure. They force two things to disk: the content of
 * a file, and the directory in which the file was created or renamed.
 */
public final class DurableFiles {

  /** The errors of file systems that cannot force a directory. Java reports only their text. */
  private static final List<String> UNSUPPORTED =
      List.of("invalid argument", "not supported", "not implemented", "bad file descriptor");

  private DurableFiles() {}

  /**
   * Opens a channel whose only purpose is to force a file. Despite its type, the channel forces on
   * the calling thread. A {@code FileChannel} would be closed by an interrupt, which releases all
   * locks on the file, and {@code FileDescriptor.sync} does not flush the drive's cache on macOS.
   */
  public static AsynchronousFileChannel openForForcing(Path file) throws IOException {
    return AsynchronousFileChannel.open(file, StandardOpenOption.WRITE);
  }

  /**
   * Creates or replaces a file atomically, so that a crash leaves either the old or the new
   * content. If this method fails, the file is unchanged. Call {@link #forceDirectoryEntry}
   * afterward to make the change durable. Other users cannot read the file.
   *
   * @param temporaryName the name of a file in the same directory that may be overwritten
   */
  public static void writeAtomically(Path file, String temporaryName, Bytes content)
      throws IOException {
    createFolders(file.toAbsolutePath().resolveSibling(""));
    Path temporary = file.resolveSibling(temporaryName);
    FileAccess.GROUP.create(temporary);
    Files.write(temporary, content.toArray());
    force(temporary);
    Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
  }

  /** Forces the content and the directory entry of a closed file to disk. */
  public static void force(Path file) throws IOException {
    try (AsynchronousFileChannel content = openForForcing(file)) {
      content.force(true);
    }
    forceDirectoryEntry(file);
  }

  /**
   * Forces the directory entry of a file or directory to disk. Does nothing if the file system does
   * not support this, or if the directory may not be opened, which is always the case on Windows.
   */
  public static void forceDirectoryEntry(Path file) throws IOException {
    try {
      forceReadOnly(file.toAbsolutePath().resolveSibling(""));
    } catch (IOException failure) {
      if (!isUnsupported(failure)) {
        throw failure;
      }
    }
  }

  private static void forceReadOnly(Path path) throws IOException {
    try (var channel = AsynchronousFileChannel.open(path, StandardOpenOption.READ)) {
      channel.force(true);
    }
  }

  static boolean isUnsupported(IOException failure) {
    if (failure instanceof FileSystemException) {
      return failure instanceof AccessDeniedException;
    }
    String text = String.valueOf(failure.getMessage());
    return UNSUPPORTED.stream().anyMatch(text.toLowerCase(Locale.ROOT)::contains)
        || text.equals(translatedInvalidArgument())
        || translatedNotSupported().endsWith(": " + text);
  }

  /** Provokes the usual error, because the operating system may translate its text. */
  private static @Nullable String translatedInvalidArgument() {
    try {
      forceReadOnly(Path.of("/dev/null"));
      return null;
    } catch (IOException unsupported) {
      return unsupported.getMessage();
    }
  }

  /** Provokes the other error that Linux returns. Java puts a prefix before the system's text. */
  private static String translatedNotSupported() {
    try {
      var _ = Files.getAttribute(Path.of("/proc/version"), "user:none");
      return "";
    } catch (IOException | UnsupportedOperationException unsupported) {
      return String.valueOf(unsupported.getMessage());
    }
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
      forceOrDelete(folder);
    }
  }

  /**
   * Forces the entry of a new, empty file or directory. If that fails, deletes the entry, so that
   * the next attempt does not mistake it for a durable one.
   */
  public static void forceOrDelete(Path created) throws IOException {
    try {
      forceDirectoryEntry(created);
    } catch (IOException failure) {
      try {
        Files.delete(created);
      } catch (IOException secondary) {
        failure.addSuppressed(secondary);
      }
      throw failure;
    }
  }
}
