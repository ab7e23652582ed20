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
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Admits the node's own user, on the node's own machine, to an admin API that listens on a
 * non-loopback address without TLS.
 *
 * <p>A client's address proves nothing there, because a sidecar proxy makes every client look
 * local. Instead, the client proves that it can read a secret file in the node's data directory. A
 * refusal gives the path of that file. The client then sends an {@link AdminProof}.
 *
 * <p>The secret changes with every start of the node. Thread-safe.
 */
final class AdminToken implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");

  private final byte[] secret = new byte[AdminProof.SECRET_BYTES];

  /** The file that holds the secret, or null if it has not been written. */
  private volatile @Nullable Path file;

  AdminToken() {
    new SecureRandom().nextBytes(secret);
  }

  /** Writes the secret to a file that only its owner can read. Logs a warning if that fails. */
  void writeTo(Path directory) {
    try {
      DurableFiles.createFolders(directory);
      // On POSIX systems, a temporary file is created without permissions for other users.
      Path unfinished = Files.createTempFile(directory, AdminProof.FILE_NAME, ".part");
      try {
        Files.write(unfinished, secret);
        file =
            Files.move(
                    unfinished,
                    directory.resolve(AdminProof.FILE_NAME),
                    StandardCopyOption.ATOMIC_MOVE)
                .toAbsolutePath();
      } finally {
        Files.deleteIfExists(unfinished);
      }
    } catch (IOException e) {
      LOG.warn(
          "cannot write the admin token to {} ({}), so only 'hearsay publish' can use the admin"
              + " API: set peer.fileSystemPath to a writable directory",
          directory,
          e.getClass().getSimpleName());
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

  private void refuse(HttpExchange exchange) throws IOException {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put(
        "error",
        "run this command on the node's machine or in its container, as the node's user; access"
            + " from elsewhere requires hearsay.adminTls");
    InetAddress client = exchange.getRemoteAddress().getAddress();
    Path written = file;
    if (written != null
        && (client.isLoopbackAddress() || client.equals(exchange.getLocalAddress().getAddress()))) {
      json.put(AdminProof.FILE_FIELD, written.toString());
    }
    JsonResponse.send(exchange, HTTP_FORBIDDEN, json);
  }

  /** Deletes the file. */
  @Override
  public void close() {
    Path written = file;
    try {
      if (written != null) {
        Files.deleteIfExists(written);
      }
    } catch (IOException harmless) {
      // No server accepts this secret anymore.
    }
  }
}
