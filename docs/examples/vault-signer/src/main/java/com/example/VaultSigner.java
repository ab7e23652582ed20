// SPDX-License-Identifier: Apache-2.0
package com.example;

import dev.hearsay.crypto.signature.SigningFunction;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.KeyException;
import java.time.Duration;
import java.util.Base64;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Signs with one version of a key in Vault's transit engine, so rotating the key is harmless. */
public final class VaultSigner implements SigningFunction {
  private static final Duration TIMEOUT = Duration.ofSeconds(3);
  private static final Pattern SIGNATURE = Pattern.compile("\"vault:v\\d+:([^\"]+)\"");
  private static final HttpClient CLIENT = HttpClient.newHttpClient();

  private final HttpRequest.Builder request;
  private final int version;

  /** Creates a signer for the Vault at a URL such as {@code https://vault.example:8200}. */
  public VaultSigner(URI vault, String token, String key, int version) {
    if (!token.matches("\\p{Graph}+")) { // The JDK would quote an invalid header in its exception.
      throw new IllegalArgumentException("the Vault token contains illegal characters");
    }
    URI url = vault.resolve("/v1/transit/sign/" + key + "/sha2-256");
    this.request = HttpRequest.newBuilder(url).header("X-Vault-Token", token);
    this.version = version;
  }

  @Override
  public byte[] sign(byte[] message) throws Exception {
    String input = Base64.getEncoder().encodeToString(message);
    String json = "{\"input\":\"" + input + "\",\"key_version\":" + version + "}";
    HttpRequest post = request.copy().POST(HttpRequest.BodyPublishers.ofString(json)).build();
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
      throw isWrongVersion || (status >= 400 && status <= 404)
          ? new KeyException(problem)
          : new IOException(problem);
    } catch (ExecutionException | TimeoutException e) {
      throw new IOException("no answer from Vault at " + post.uri() + ": " + e, e);
    } finally {
      call.cancel(true);
    }
  }
}
