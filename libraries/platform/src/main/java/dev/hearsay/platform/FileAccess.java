// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.platform;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashSet;
import java.util.Set;

/**
 * Who may use a file that holds a node's data. Other users never may. On file systems without POSIX
 * permissions, the directory's permissions apply instead.
 */
public enum FileAccess {
  /** Only the owner has access. This is for private data. */
  OWNER("rw-------"),

  /**
   * The group has the access that the umask allows, which Kubernetes' {@code fsGroup} relies on.
   */
  GROUP("rw-rw----");

  private final String mode;

  FileAccess(String mode) {
    this.mode = mode;
  }

  /** Returns the attributes with which to create a file. */
  public FileAttribute<?>[] attributesOf(Path file) {
    return attributes(file, mode);
  }

  /**
   * Creates an empty file, or {@linkplain #restrict restricts} an existing one.
   *
   * @return whether the file is new
   */
  public boolean create(Path file) throws IOException {
    if (Files.exists(file)) {
      restrict(file);
      return false;
    }
    Files.newByteChannel(
            file, Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE), attributesOf(file))
        .close();
    return true;
  }

  /** Creates a directory, or leaves an existing one unchanged. */
  public void createDirectory(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      DurableFiles.createFolders(directory.toAbsolutePath().resolveSibling(""));
      Files.createDirectories(directory, attributes(directory, directoryMode()));
      DurableFiles.forceOrDelete(directory);
    }
  }

  /**
   * Removes the permissions that this level does not allow from a file or directory, if that is
   * possible. Adds no permission.
   */
  public void restrict(Path path) {
    try {
      Set<PosixFilePermission> permissions = new HashSet<>(Files.getPosixFilePermissions(path));
      if (permissions.retainAll(PosixFilePermissions.fromString(directoryMode()))) {
        Files.setPosixFilePermissions(path, permissions);
      }
    } catch (IOException | UnsupportedOperationException unchangeable) {
      // Only the owner can change permissions, and some volumes do not support changes at all.
    }
  }

  private String directoryMode() {
    return mode.replace("rw-", "rwx");
  }

  private static FileAttribute<?>[] attributes(Path path, String mode) {
    return path.getFileSystem().supportedFileAttributeViews().contains("posix")
        ? new FileAttribute<?>[] {
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(mode))
        }
        : new FileAttribute<?>[0];
  }
}
