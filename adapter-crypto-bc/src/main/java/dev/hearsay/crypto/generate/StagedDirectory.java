// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.generate;

import dev.hearsay.crypto.base.CryptoConfigurationException;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.wire.der.FileManagerFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyPair;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A directory whose files appear only after all of them have been written.
 *
 * <p>The files are first written to a hidden subdirectory that only its owner can read, and are
 * then moved into place. If several writers race, one of them succeeds. A writer that is killed
 * leaves its hidden subdirectory behind, but such leftovers are ignored when checking whether the
 * target directory is empty.
 */
final class StagedDirectory implements AutoCloseable {

  private static final String HIDDEN = ".incomplete-";

  private final Path target;
  private final Path hidden;
  private final boolean mustBeEmpty;
  private final Set<Path> replaced = new HashSet<>();

  private StagedDirectory(Path target, boolean mustBeEmpty) {
    this.target = target;
    this.mustBeEmpty = mustBeEmpty;
    if (Files.exists(target) && (!Files.isDirectory(target) || isOccupied())) {
      throw exists(target);
    }
    try {
      Files.createDirectories(target);
      this.hidden = Files.createTempDirectory(target, HIDDEN);
    } catch (IOException e) {
      throw unwritable(target, e);
    }
  }

  /**
   * Stages the content of an empty directory, which is created if it does not exist.
   *
   * @throws CryptoConfigurationException if the directory is not empty or not writable
   */
  static StagedDirectory filling(Path target) {
    return new StagedDirectory(target, true);
  }

  /**
   * Stages changes to a directory, which is created if it does not exist. Each new subdirectory and
   * each replaced file appears atomically.
   *
   * @throws CryptoConfigurationException if the directory is not writable
   */
  static StagedDirectory changing(Path target) {
    return new StagedDirectory(target, false);
  }

  private boolean isOccupied() {
    return mustBeEmpty && hasContent(target);
  }

  /**
   * Returns whether a directory exists and contains anything other than leftovers from killed
   * writers and file managers.
   */
  static boolean hasContent(Path folder) {
    if (!Files.isDirectory(folder)) {
      return false;
    }
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .filter(file -> !FileManagerFiles.includes(file))
          .anyMatch(file -> !file.getFileName().toString().startsWith(HIDDEN));
    } catch (IOException e) {
      throw unwritable(folder, e);
    }
  }

  /** Writes a file that takes the place of an existing file. */
  void replace(Path file, Bytes content) {
    write(file, content);
    replaced.add(file);
  }

  /**
   * Writes a private key. If the file system supports permissions, only the file's owner can read
   * it.
   */
  void writePrivateKey(Path file, KeyPair keys) {
    FileAttribute<?>[] permissions =
        file.getFileSystem().supportedFileAttributeViews().contains("posix")
            ? new FileAttribute<?>[] {
              PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))
            }
            : new FileAttribute<?>[0];
    write(file, KeyPairs.privatePem(keys), permissions);
  }

  /** Writes a new file, which appears in the target directory when this directory is published. */
  void write(Path file, Bytes content, FileAttribute<?>... permissions) {
    Path now = hidden.resolve(target.relativize(file));
    try {
      Files.createDirectories(now.getParent());
      Files.createFile(now, permissions);
      Files.write(now, content.toArray());
    } catch (IOException e) {
      throw unwritable(file, e);
    }
  }

  /**
   * Moves the staged files into place.
   *
   * @throws CryptoConfigurationException if another writer finished first
   */
  void publish() {
    if (isOccupied()) {
      throw exists(target);
    }
    try {
      moveContent(hidden, target);
    } catch (IOException e) {
      throw isOccupied() ? exists(target) : unwritable(target, e);
    }
  }

  private void moveContent(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.list(from)) {
      for (Path file : files.sorted().toList()) {
        Path destination = to.resolve(file.getFileName());
        if (Files.notExists(destination) || replaced.contains(destination)) {
          Files.move(file, destination, StandardCopyOption.ATOMIC_MOVE);
        } else if (!mustBeEmpty && Files.isDirectory(file)) {
          moveContent(file, destination);
        } else {
          throw exists(mustBeEmpty ? target : destination);
        }
      }
    }
  }

  /** Deletes any staged files that were not moved. */
  @Override
  public void close() {
    try (Stream<Path> files = Files.walk(hidden)) {
      List<Path> innermostFirst = files.sorted(Comparator.reverseOrder()).toList();
      for (Path file : innermostFirst) {
        Files.deleteIfExists(file);
      }
    } catch (IOException | UncheckedIOException e) {
      // The hidden directory is left behind, as if this process had been killed.
    }
  }

  private static CryptoConfigurationException exists(Path file) {
    return new CryptoConfigurationException(
        file.toString(),
        "it already exists and will not be overwritten",
        "specify another directory, or remove it");
  }

  private static CryptoConfigurationException unwritable(Path file, IOException e) {
    return new CryptoConfigurationException(
        file.toString(),
        "cannot be written (" + e.getClass().getSimpleName() + ")",
        "check the directory's permissions and the free disk space");
  }
}
