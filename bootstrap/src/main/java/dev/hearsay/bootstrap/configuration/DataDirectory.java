// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.configuration;

import dev.hearsay.crypto.x509.Certificate;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.ledger.BlockLog;
import dev.hearsay.ledger.peer.BlockLogDirectory;
import dev.hearsay.ledger.peer.NumberedFile;
import dev.hearsay.platform.DurableFiles;
import dev.hearsay.platform.FileAccess;
import dev.hearsay.wire.der.PemFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The directory in which a node keeps its blocks and private data. Nodes on the same machine often
 * share the configured directory, so each node has its own subdirectory, named after the port that
 * the node used when the subdirectory was created. A file in the subdirectory records the owner's
 * organization and name, so the node still finds its subdirectory after a port change. If the
 * node's name has changed, the node finds the subdirectory by port instead.
 *
 * <p>The subdirectory for the port is taken over only if its owner belongs to the same organization
 * and is not running. Otherwise, the node creates a new subdirectory and logs the names of the
 * existing ones.
 */
public final class DataDirectory {
  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");
  private static final String PREFIX = "hearsay-";
  private static final String OWNER = "owner";
  private static final int MAX_OWNER_BYTES = 4_096;

  private DataDirectory() {}

  /** Returns the location of the block logs within a node's directory. */
  public static Path ledgers(Path folder) {
    return folder.resolve("ledgers");
  }

  /** Returns the location of the recorded join and leave commands within a node's directory. */
  public static Path channels(Path folder) {
    return folder.resolve("channels");
  }

  /**
   * Finds a node's directory, which may not exist yet. Does not modify anything.
   *
   * @param shared the configured directory
   * @param port the node's port
   * @param msp the node's MSP directory
   */
  public static Path find(Path shared, int port, String mspId, Path msp) {
    Path named = shared.resolve(PREFIX + port);
    Optional<String> node = nameOf(mspId, msp);
    if (node.isEmpty()) {
      return named;
    }
    List<Path> folders = foldersIn(shared);
    return folders.stream()
        .filter(folder -> ownerOf(folder).filter(node.get()::equalsIgnoreCase).isPresent())
        .findFirst()
        .or(() ->
            ownerOf(named).isEmpty() ? Optional.of(named) : findAbandoned(mspId, named, folders))
        .orElseGet(() -> NumberedFile.unused(named, "-", 2));
  }

  /**
   * Returns the directory that an earlier node on the same port left behind, if there is exactly
   * one such directory. The earlier node must have belonged to the same organization, because the
   * private data in the directory is meant for that organization's peers.
   */
  private static Optional<Path> findAbandoned(String mspId, Path named, List<Path> folders) {
    String prefix = named.getFileName().toString();
    List<Path> left =
        folders.stream()
            .filter(folder -> folder.getFileName().toString().startsWith(prefix))
            .filter(folder ->
                folder.getFileName().toString().substring(prefix.length()).matches("(-\\d+)?"))
            .filter(folder -> ownerOf(folder).filter(owner -> isOf(mspId, owner)).isPresent())
            .filter(folder -> !blockLogs(folder).isEmpty() && !isInUse(folder))
            .toList();
    return left.size() == 1 ? Optional.of(left.getFirst()) : Optional.empty();
  }

  private static boolean isOf(String mspId, String owner) {
    String start = mspId + " ";
    return owner.regionMatches(true, 0, start, 0, start.length());
  }

  /** Returns whether a running node stores its blocks in the directory. */
  private static boolean isInUse(Path folder) {
    return blockLogs(folder).stream().anyMatch(BlockLog::isInUse);
  }

  private static List<Path> blockLogs(Path folder) {
    return list(ledgers(folder))
        .filter(file -> file.getFileName().toString().endsWith(BlockLogDirectory.SUFFIX))
        .toList();
  }

  private static List<Path> foldersIn(Path shared) {
    return list(shared)
        .filter(file -> file.getFileName().toString().startsWith(PREFIX))
        .filter(Files::isDirectory)
        .toList();
  }

  /** Returns a directory's entries in sorted order, or none if it cannot be read. */
  private static Stream<Path> list(Path folder) {
    try (Stream<Path> files = Files.list(folder)) {
      return files.toList().stream().sorted();
    } catch (IOException | UncheckedIOException none) {
      return Stream.empty();
    }
  }

  /**
   * Returns the organization and name of the directory's owner, or empty if the directory has no
   * owner or the owner file is corrupt.
   */
  private static Optional<String> ownerOf(Path folder) {
    if (!Files.isRegularFile(folder.resolve(OWNER))) {
      return Optional.empty(); // Opening a named pipe would block.
    }
    try (InputStream file = Files.newInputStream(folder.resolve(OWNER))) {
      String owner = new String(file.readNBytes(MAX_OWNER_BYTES), StandardCharsets.UTF_8).strip();
      boolean isText =
          owner.chars().noneMatch(each -> Character.isISOControl(each) || each == 0xFFFD);
      return isText && owner.indexOf(' ') > 0 ? Optional.of(owner) : Optional.empty();
    } catch (IOException nobody) {
      return Optional.empty();
    }
  }

  /**
   * Returns the MSP ID and the name in the certificate. Neither changes when the certificate is
   * renewed. Returns empty if the certificate is unreadable, in which case startup fails later and
   * reports the reason.
   */
  private static Optional<String> nameOf(String mspId, Path msp) {
    return list(msp.resolve("signcerts"))
        .flatMap(file -> Certificate.parsePem(PemFile.read(file)).stream())
        .map(Certificate::commonName)
        .filter(name -> !name.isEmpty())
        .findFirst()
        .map(name -> mspId + " " + name);
  }

  /**
   * Creates a node's directory if it does not exist, records its owner, and locks other users out.
   *
   * @param folder the directory that {@link #find} returned
   * @param msp the node's MSP directory
   */
  public static void claim(Path folder, String mspId, Path msp) {
    Optional<String> node = nameOf(mspId, msp);
    Optional<String> owner = ownerOf(folder);
    Stream.concat(Stream.of(folder, folder.resolve(OWNER)), list(channels(folder)))
        .forEach(FileAccess.GROUP::restrict);
    if (node.isEmpty() || owner.equals(node)) {
      return;
    }
    if (Files.notExists(folder)) {
      logOtherDirectories(folder);
    } else if (owner.isPresent() && !owner.get().equalsIgnoreCase(node.get())) {
      LOG.info(
          "reusing the blocks and private data in {}, which {} stored while using this port: if"
              + " that is a different node, give each node its own peer.fileSystemPath",
          folder,
          owner.get());
    }
    try {
      FileAccess.GROUP.createDirectory(folder);
      DurableFiles.writeAtomically(folder.resolve(OWNER), OWNER + ".part", Bytes.utf8(node.get()));
      DurableFiles.forceDirectoryEntry(folder.resolve(OWNER));
    } catch (IOException unwritable) {
      // Any component that writes to the directory will report the problem.
    }
  }

  private static void logOtherDirectories(Path folder) {
    List<Path> others =
        foldersIn(folder.resolveSibling("")).stream().filter(other -> !isInUse(other)).toList();
    if (!others.isEmpty()) {
      LOG.info("the node has stored nothing in {} yet", folder);
      LOG.info(
          "if the node previously had a different name, organization, or port, its data is in one"
              + " of {}: stop the node, replace the new directory with that one, and delete the"
              + " file '{}' in it",
          others,
          OWNER);
    }
  }
}
