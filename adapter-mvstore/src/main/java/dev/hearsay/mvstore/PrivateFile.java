// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.mvstore;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import org.jspecify.annotations.Nullable;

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
    Files.createDirectories(above);
    try {
      Files.createDirectory(folder, attributes(posix, DIRECTORY_PERMISSIONS));
    } catch (FileAlreadyExistsException exists) {
      restrict(posix, folder, DIRECTORY_PERMISSIONS);
    }
    try {
      Files.createFile(file, attributes(posix, FILE));
      syncDirectories(folder);
    } catch (FileAlreadyExistsException exists) {
      restrict(posix, file, FILE);
    }
  }

  /**
   * Flushes a directory and its ancestors to disk. Otherwise, a new file and all its contents could
   * be lost in a power failure.
   */
  static void syncDirectories(@Nullable Path folder) {
    for (Path each = folder; each != null; each = each.getParent()) {
      try (FileChannel names = FileChannel.open(each, StandardOpenOption.READ)) {
        names.force(true);
      } catch (IOException impossible) {
        // Flushing a directory is not supported on some systems, such as Windows. It can also fail
        // for a parent directory that another user created.
      }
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
