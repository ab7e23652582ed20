// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.http.admin;

import static java.net.HttpURLConnection.HTTP_FORBIDDEN;
import static java.nio.charset.StandardCharsets.US_ASCII;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import dev.hearsay.http.operations.JsonResponse;
import dev.hearsay.net.http.AdminProof;
import dev.hearsay.platform.DurableFiles;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Admits the node's own user, on the node's own machine, to an admin API without TLS.
 *
 * <p>A client's address proves nothing, because other users share the loopback interface, and a
 * sidecar proxy makes every client look local. Instead, the client proves that it can read a secret
 * file. A refusal gives the path of that file. The client then sends an {@link AdminProof}.
 *
 * <p>The secret changes with every start of the node. Thread-safe.
 */
final class AdminToken implements AutoCloseable {

  private final byte[] secret = new byte[AdminProof.SECRET_BYTES];

  private final Supplier<Path> dataDirectory;
  private final int maxRequestBytes;

  /** The file that holds the secret, or null if it has not been written. */
  private @Nullable Path file;

  /** The directory that replaces an unwritable data directory, or null if none is needed. */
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
   * Writes the secret if necessary, and returns its file. Returns empty if no directory is
   * writable.
   */
  synchronized Optional<Path> write() {
    if (file == null || Files.notExists(file)) {
      try {
        file = writeToDataOrTemporaryDirectory();
      } catch (IOException unwritable) {
        return Optional.empty();
      }
    }
    return Optional.of(file);
  }

  private Path writeToDataOrTemporaryDirectory() throws IOException {
    try {
      return writeTo(dataDirectory.get());
    } catch (IOException unwritable) {
      close();
      temporaryDirectory = newTemporaryDirectory();
      return writeTo(temporaryDirectory);
    }
  }

  /** In a container with a read-only file system, only the shared memory is writable. */
  private static Path newTemporaryDirectory() throws IOException {
    try {
      return Files.createTempDirectory("hearsay-");
    } catch (IOException readOnly) {
      return Files.createTempDirectory(Path.of("/dev/shm"), "hearsay-");
    }
  }

  private Path writeTo(Path directory) throws IOException {
    DurableFiles.createFolders(directory);
    // On POSIX systems, a temporary file is created without permissions for other users.
    Path unfinished = Files.createTempFile(directory, AdminProof.FILE_NAME, ".part");
    try {
      Files.write(unfinished, secret);
      return Files.move(
              unfinished, directory.resolve(AdminProof.FILE_NAME), StandardCopyOption.ATOMIC_MOVE)
          .toAbsolutePath();
    } finally {
      Files.deleteIfExists(unfinished);
    }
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
                          + " directory"));
      var _ = exchange.getRequestBody().skip(maxRequestBytes);
    }
    JsonResponse.send(exchange, HTTP_FORBIDDEN, json);
  }

  /** Deletes the file. */
  @Override
  public synchronized void close() {
    try {
      if (file != null) {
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
