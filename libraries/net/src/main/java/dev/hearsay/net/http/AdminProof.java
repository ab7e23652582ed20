// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.net.http;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.hearsay.wire.der.BoundedFile;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The proof that a client of the admin API can read a node's secret token file. The client does not
 * send the secret itself, but an HMAC of the address that it connected to, so a server at one
 * address learns nothing that works at another.
 */
public final class AdminProof {
  /** The field of a refusal that holds the path of the token file. */
  public static final String FILE_FIELD = "tokenFile";

  /** The request header that carries the proof. */
  public static final String HEADER = "Authorization";

  /** The name of the token file. */
  public static final String FILE_NAME = "admin.token";

  /** The size of the token file. */
  public static final int SECRET_BYTES = 32;

  private static final String HMAC = "HmacSHA256";
  private static final Pattern NETWORK_PATH = Pattern.compile("[/\\\\]{2}");

  private AdminProof() {}

  /**
   * Returns the value of {@link #HEADER} for requests to a server, or empty if this process cannot
   * read the file.
   *
   * @param path the path in the server's refusal; the server is not trusted, so any file other than
   *     a token file is ignored
   */
  public static Optional<String> fromFile(String path, InetSocketAddress server) {
    try {
      Path file = Path.of(path);
      // Opening a Windows network path would contact another machine, and a pipe would block.
      if (server.isUnresolved()
          || NETWORK_PATH.matcher(path).lookingAt()
          || !file.endsWith(FILE_NAME)
          || !Files.isRegularFile(file)) {
        return Optional.empty();
      }
      return BoundedFile.read(file, SECRET_BYTES)
          .filter(secret -> secret.length() == SECRET_BYTES)
          .map(secret -> of(secret.toArray(), server));
    } catch (IOException | InvalidPathException unreadable) {
      return Optional.empty();
    }
  }

  /** Returns the value of {@link #HEADER} that the server at this address expects. */
  public static String of(byte[] secret, InetSocketAddress server) {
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
