// SPDX-License-Identifier: Apache-2.0
package com.example;

import dev.hearsay.crypto.signature.SigningFunction;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.KeyException;
import java.time.Duration;
import java.util.Base64;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.io.input.BOMInputStream;

/** Signs with one version of a key in Vault's transit engine, so rotating the key is harmless. */
public final class VaultSigner implements SigningFunction {
  private static final Duration TIMEOUT = Duration.ofSeconds(3);
  private static final Pattern SIGNATURE = Pattern.compile("\"vault:v\\d+:([^\"]+)\"");
  private static final int MAX_TOKEN_BYTES = 16 * 1024;

  /** Tokens are checked here, because the JDK would quote an invalid header in its exception. */
  private static final Pattern TOKEN = Pattern.compile("\\p{Graph}+");

  private static final HttpClient CLIENT = HttpClient.newHttpClient();

  private final URI url;
  private final Callable<String> token;
  private final int version;

  /** Whether a denied token may be replaced while the node runs. */
  private final boolean isTokenReplaceable;

  /** Creates a signer for the Vault at a URL such as {@code https://vault.example:8200}. */
  public VaultSigner(URI vault, String token, String key, int version) {
    this(vault, () -> token, /* isTokenReplaceable= */ false, key, version);
    if (!TOKEN.matcher(token).matches()) {
      throw new IllegalArgumentException("the Vault token contains illegal characters");
    }
  }

  /** Creates a signer that reads its token for each request from a file that Vault Agent writes. */
  public VaultSigner(URI vault, Path tokenFile, String key, int version) {
    this(vault, () -> readToken(tokenFile), /* isTokenReplaceable= */ true, key, version);
  }

  private VaultSigner(
      URI vault, Callable<String> token, boolean isTokenReplaceable, String key, int version) {
    this.url = vault.resolve("/v1/transit/sign/" + key + "/sha2-256");
    this.token = token;
    this.isTokenReplaceable = isTokenReplaceable;
    this.version = version;
  }

  private static String readToken(Path file) throws IOException {
    byte[] content;
    try (InputStream in = BOMInputStream.builder().setPath(file).get()) {
      content = in.readNBytes(MAX_TOKEN_BYTES + 1);
    } catch (IOException e) { // The cause quotes the path, which may be a token set by mistake.
      throw new IOException("cannot read the Vault token file: " + e.getClass().getSimpleName());
    }
    String token = new String(content, StandardCharsets.UTF_8).strip();
    if (content.length > MAX_TOKEN_BYTES || !TOKEN.matcher(token).matches()) {
      throw new IOException("the Vault token file must contain a token and nothing else");
    }
    return token;
  }

  @Override
  public byte[] sign(byte[] message) throws Exception {
    String input = Base64.getEncoder().encodeToString(message);
    String json = "{\"input\":\"" + input + "\",\"key_version\":" + version + "}";
    HttpRequest post =
        HttpRequest.newBuilder(url)
            .header("X-Vault-Token", token.call())
            .POST(HttpRequest.BodyPublishers.ofString(json))
            .build();
    var call = CLIENT.sendAsync(post, HttpResponse.BodyHandlers.ofString());
    try {
      // Unlike HttpRequest.timeout, this also limits the wait for the body.
      HttpResponse<String> response = call.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
      int status = response.statusCode();
      Matcher signature = SIGNATURE.matcher(response.body());
      if (status == 200 && signature.find()) {
        return Base64.getDecoder().decode(signature.group(1));
      }
      String problem = "Vault answered " + status + " for version " + version + " at " + post.uri();
      boolean isWrongVersion = response.body().contains("requested version"); // Vault sends 500.
      boolean awaitsNewToken = status == 403 && isTokenReplaceable;
      throw isWrongVersion || (status >= 400 && status <= 404 && !awaitsNewToken)
          ? new KeyException(problem)
          : new IOException(problem);
    } catch (ExecutionException | TimeoutException e) {
      throw new IOException("no answer from Vault at " + post.uri() + ": " + e, e);
    } finally {
      call.cancel(true);
    }
  }
}
