// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.mvstore;

import dev.hearsay.platform.DurableFiles;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/**
 * Creates a file in a dedicated directory, so that the file is readable only by its owner from the
 * moment it is created. On file systems without POSIX permissions, the user's default permissions
 * apply.
 */
final class PrivateFile {

  private static final Set<PosixFilePermission> DIRECTORY_PERMISSIONS =
      PosixFilePermissions.fromString("rwx------");
  private static final Set<PosixFilePermission> FILE = PosixFilePermissions.fromString("rw-------");

  private PrivateFile() {}

  /**
   * Creates the directory and the file. If they already exist, revokes other users' access to them
   * where possible.
   */
  static void create(Path file) throws IOException {
    Path folder = file.toAbsolutePath().getParent();
    boolean posix = file.getFileSystem().supportedFileAttributeViews().contains("posix");
    Path above = folder == null ? null : folder.getParent();
    if (folder == null || above == null) {
      throw new IOException("it is not in a directory of its own");
    }
    DurableFiles.createFolders(above);
    try {
      Files.createDirectory(folder, attributes(posix, DIRECTORY_PERMISSIONS));
      DurableFiles.forceOrDelete(folder);
    } catch (FileAlreadyExistsException exists) {
      restrict(posix, folder, DIRECTORY_PERMISSIONS);
    }
    try {
      Files.createFile(file, attributes(posix, FILE));
      DurableFiles.forceOrDelete(file);
    } catch (FileAlreadyExistsException exists) {
      restrict(posix, file, FILE);
    }
  }

  private static FileAttribute<?>[] attributes(boolean posix, Set<PosixFilePermission> allowed) {
    return posix
        ? new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(allowed)}
        : new FileAttribute<?>[0];
  }

  private static void restrict(boolean posix, Path path, Set<PosixFilePermission> allowed)
      throws IOException {
    if (posix && !Files.getPosixFilePermissions(path).equals(allowed)) {
      try {
        Files.setPosixFilePermissions(path, allowed);
      } catch (FileSystemException notOwner) {
        // Only the owner can change permissions, and some volumes do not support changes at all.
        // The owner has granted this user access, for example through a group.
      }
    }
  }
}
