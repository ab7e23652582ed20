// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.http.admin;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import dev.hearsay.application.ledger.DurableFiles;
import dev.hearsay.http.operations.JsonResponse;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Admits the node's own user, on the node's own machine, to an admin API that listens on a
 * non-loopback address without TLS.
 *
 * <p>A client's address proves nothing there, because a sidecar proxy makes every client look
 * local. Instead, the client proves that it can read a secret file in the node's data directory. A
 * refusal gives the path of that file. The client does not send the secret itself, but an HMAC of
 * the address that it connected to, so a server at one address learns nothing that works at
 * another.
 *
 * <p>The secret changes with every start of the node. Thread-safe.
 */
public final class AdminToken implements AutoCloseable {

  /** The field of a refusal that holds the path of the secret file. */
  public static final String FILE_FIELD = "tokenFile";

  /** The request header that carries the proof. */
  public static final String HEADER = "Authorization";

  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");
  private static final String FILE_NAME = "admin.token";
  private static final String HMAC = "HmacSHA256";
  private static final int SECRET_BYTES = 32;
  private static final Pattern NETWORK_PATH = Pattern.compile("[/\\\\]{2}");

  private final byte[] secret = new byte[SECRET_BYTES];

  /** The file that holds the secret, or null if it has not been written. */
  private volatile @Nullable Path file;

  AdminToken() {
    new SecureRandom().nextBytes(secret);
  }

  // ---- Server

  /** Writes the secret to a file that only its owner can read. Logs a warning if that fails. */
  void writeTo(Path directory) {
    try {
      DurableFiles.createFolders(directory);
      // On POSIX systems, a temporary file is created without permissions for other users.
      Path unfinished = Files.createTempFile(directory, FILE_NAME, ".part");
      try {
        Files.write(unfinished, secret);
        file =
            Files.move(unfinished, directory.resolve(FILE_NAME), StandardCopyOption.ATOMIC_MOVE)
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
      String sent = exchange.getRequestHeaders().getFirst(HEADER);
      String expected = proof(secret, exchange.getLocalAddress());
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
      json.put(FILE_FIELD, written.toString());
    }
    JsonResponse.send(exchange, HttpURLConnection.HTTP_FORBIDDEN, json);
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

  // ---- Client

  /**
   * Returns the value of {@link #HEADER} for requests to a server, or empty if this process cannot
   * read the file.
   *
   * @param path the path in the server's refusal; the server is not trusted, so any file other than
   *     a token file is ignored
   */
  public static Optional<String> proofFrom(String path, InetSocketAddress server) {
    try {
      Path file = Path.of(path);
      // Opening a Windows network path would contact another machine, and a pipe would block.
      if (server.isUnresolved()
          || NETWORK_PATH.matcher(path).lookingAt()
          || !file.endsWith(FILE_NAME)
          || !Files.isRegularFile(file)) {
        return Optional.empty();
      }
      try (InputStream content = Files.newInputStream(file)) {
        return Optional.of(content.readNBytes(SECRET_BYTES + 1))
            .filter(secret -> secret.length == SECRET_BYTES)
            .map(secret -> proof(secret, server));
      }
    } catch (IOException | InvalidPathException unreadable) {
      return Optional.empty();
    }
  }

  private static String proof(byte[] secret, InetSocketAddress server) {
    try {
      Mac mac = Mac.getInstance(HMAC);
      mac.init(new SecretKeySpec(secret, HMAC));
      String address =
          HexFormat.of().formatHex(server.getAddress().getAddress()) + ":" + server.getPort();
      return "Bearer " + HexFormat.of().formatHex(mac.doFinal(address.getBytes(US_ASCII)));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java runtime does not support " + HMAC, e);
    }
  }
}
