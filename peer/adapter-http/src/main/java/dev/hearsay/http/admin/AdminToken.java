// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.http.admin;

import static java.net.HttpURLConnection.HTTP_FORBIDDEN;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.http.operations.JsonResponse;
import dev.hearsay.net.http.AdminProof;
import dev.hearsay.platform.DurableFiles;
import dev.hearsay.platform.FileAccess;
import dev.hearsay.wire.der.BoundedFile;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.nio.channels.Channels;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Admits the node's own user, on the node's own machine, to an admin API without TLS.
 *
 * <p>A client's address proves nothing, because other users share the loopback interface, and a
 * sidecar proxy makes every client look local. Instead, the client proves that it can read a secret
 * file. A refusal gives the path of that file. The client then sends an {@link AdminProof}.
 *
 * <p>Nodes may share a data directory, so a token never replaces an existing file, whose node may
 * still be running. It uses a subdirectory instead. Deleting a file is harmless, because every node
 * writes a missing file again.
 *
 * <p>The secret changes with every start of the node. Thread-safe.
 */
final class AdminToken implements AutoCloseable {
  private static final String DIRECTORY_PREFIX = "hearsay-admin-";

  private final byte[] secret = new byte[AdminProof.SECRET_BYTES];

  private final Supplier<Path> dataDirectory;
  private final int maxRequestBytes;

  /** The file that holds the secret, or null if it has not been written. */
  private @Nullable Path file;

  /** The directory that was created for the file, or null if none has been needed. */
  private @Nullable Path temporaryDirectory;

  /**
   * Creates a secret, which is not written to a file until a client needs it.
   *
   * @param maxRequestBytes how much of a refused request is read, so that the client gets the
   *     response instead of a connection reset
   */
  AdminToken(Supplier<Path> dataDirectory, int maxRequestBytes) {
    this.dataDirectory = dataDirectory;
    this.maxRequestBytes = maxRequestBytes;
    new SecureRandom().nextBytes(secret);
  }

  /**
   * Writes the secret if necessary, and returns its file. Returns empty if no directory can hold a
   * file that is private to this user.
   */
  synchronized Optional<Path> write() {
    if (file == null || isLost(file)) {
      try {
        file = writeToDataOrTemporaryDirectory();
      } catch (IOException unwritable) {
        return Optional.empty();
      }
    }
    return Optional.of(file);
  }

  /** Returns whether the file has been deleted, or replaced with another node's file. */
  private boolean isLost(Path written) {
    try {
      return Files.isRegularFile(written)
          ? !BoundedFile.read(written, secret.length).equals(Optional.of(Bytes.wrap(secret)))
          : Files.notExists(written);
    } catch (IOException ofAnotherUser) {
      return true;
    }
  }

  private Path writeToDataOrTemporaryDirectory() throws IOException {
    Path data = dataDirectory.get();
    if (file == null) {
      deleteLeftovers(data);
    }
    try {
      DurableFiles.createFolders(data);
      return writeTo(data);
    } catch (IOException takenOrUnsuitable) {
      // In a container with a read-only file system, only the shared memory is writable.
      for (Path parent :
          List.of(data, Path.of(System.getProperty("java.io.tmpdir")), Path.of("/dev/shm"))) {
        try {
          close();
          temporaryDirectory = Files.createTempDirectory(parent, DIRECTORY_PREFIX);
          return writeTo(temporaryDirectory);
        } catch (IOException unsuitable) {
          // Try the next directory.
        }
      }
      throw takenOrUnsuitable;
    }
  }

  /** Deletes the subdirectories of earlier tokens, so that crashes do not accumulate them. */
  private static void deleteLeftovers(Path data) {
    try (var directories = Files.newDirectoryStream(data, DIRECTORY_PREFIX + "*")) {
      for (Path directory : directories) {
        Files.deleteIfExists(directory.resolve(AdminProof.FILE_NAME));
        Files.deleteIfExists(directory);
      }
    } catch (IOException | DirectoryIteratorException harmless) {
      // The directories only take up space.
    }
  }

  private Path writeTo(Path directory) throws IOException {
    Path created = directory.resolve(AdminProof.FILE_NAME).toAbsolutePath();
    FileAttribute<?>[] mode = FileAccess.OWNER.attributesOf(created);
    var channel = Files.newByteChannel(created, Set.of(CREATE_NEW, WRITE), mode);
    try (OutputStream out = Channels.newOutputStream(channel)) {
      // Some file systems, such as SMB shares, ignore the requested permissions.
      var ownerOnly = PosixFilePermissions.fromString("rwx------");
      if (mode.length > 0 && !ownerOnly.containsAll(Files.getPosixFilePermissions(created))) {
        throw new IOException("other users can read " + created);
      }
      out.write(secret);
    } catch (IOException failure) {
      Files.deleteIfExists(created);
      throw failure;
    }
    return created;
  }

  /** Wraps a handler so that requests without a valid proof are rejected with status 403. */
  HttpHandler require(HttpHandler handler) {
    return exchange -> {
      String sent = exchange.getRequestHeaders().getFirst(AdminProof.HEADER);
      String expected = AdminProof.of(secret, exchange.getLocalAddress());
      if (sent != null
          && MessageDigest.isEqual(expected.getBytes(US_ASCII), sent.getBytes(US_ASCII))) {
        handler.handle(exchange);
      } else {
        refuse(exchange);
      }
    };
  }

  /** Works like {@link #require}, but lets any client read. */
  HttpHandler requireForChanges(HttpHandler handler) {
    HttpHandler restricted = require(handler);
    return exchange -> (ReadOnly.isRead(exchange) ? handler : restricted).handle(exchange);
  }

  private void refuse(HttpExchange exchange) throws IOException {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put(
        "error",
        "run this command on the node's machine or in its container, as the node's user; access"
            + " from elsewhere requires hearsay.adminTls");
    InetAddress client = exchange.getRemoteAddress().getAddress();
    if (client.isLoopbackAddress() || client.equals(exchange.getLocalAddress().getAddress())) {
      write()
          .ifPresentOrElse(
              written -> json.put(AdminProof.FILE_FIELD, written.toString()),
              () ->
                  json.put(
                      "error",
                      "the node cannot write its admin token; set peer.fileSystemPath to a writable"
                          + " directory that supports file permissions"));
      var _ = exchange.getRequestBody().skip(maxRequestBytes);
    }
    JsonResponse.send(exchange, HTTP_FORBIDDEN, json);
  }

  /** Deletes the file, unless another node has replaced it. */
  @Override
  public synchronized void close() {
    try {
      if (file != null && !isLost(file)) {
        Files.deleteIfExists(file);
      }
      if (temporaryDirectory != null) {
        Files.deleteIfExists(temporaryDirectory);
      }
    } catch (IOException harmless) {
      // No server accepts this secret anymore.
    }
  }
}
