// SPDX-License-Identifier: Apache-2.0
package com.example;

import dev.hearsay.crypto.BcCrypto;
import dev.hearsay.crypto.CryptoSettings;
import dev.hearsay.domain.provider.ConfiguredNode;
import dev.hearsay.domain.provider.CryptoAdapter;
import dev.hearsay.domain.provider.CryptoProvider;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.io.input.BOMInputStream;

/**
 * Keeps the key of {@code hearsay node} in Vault. Enable it with {@code hearsay.crypto: vault}. The
 * key's name and version are in the keystore directory, so they can change with the certificate.
 */
public final class VaultProvider implements CryptoProvider {
  private final Map<String, String> environment;

  /**
   * Creates a provider that reads {@code VAULT_ADDR} and {@code VAULT_TOKEN_FILE} or {@code
   * VAULT_TOKEN}.
   */
  public VaultProvider() {
    this(System.getenv());
  }

  VaultProvider(Map<String, String> environment) {
    this.environment = environment;
  }

  @Override
  public String name() {
    return "vault";
  }

  @Override
  public CryptoAdapter create(ConfiguredNode node) {
    VaultSigner signer = signerFor(node.keystore());
    CryptoSettings settings = CryptoSettings.of(node.mspFolder(), node.org().mspId());
    return BcCrypto.withSigner(settings, signer).adapter();
  }

  VaultSigner signerFor(Path keystore) {
    if (!variable("VAULT_ADDR").matches("https?://[^@]+")) { // Failures quote the URL.
      throw new IllegalArgumentException("VAULT_ADDR must be an HTTP(S) URL without a password");
    }
    Path file = keystore.resolve("vault-key");
    String expected = file + " must contain the key's name and version, such as peer0:1";
    try (InputStream in = BOMInputStream.builder().setPath(file).get()) {
      Matcher key =
          Pattern.compile("\\s*([\\w.-]+):([1-9]\\d*)\\s*")
              .matcher(new String(in.readAllBytes(), StandardCharsets.UTF_8));
      if (!key.matches()) {
        throw new IllegalArgumentException(expected);
      }
      URI vault = URI.create(variable("VAULT_ADDR"));
      int version = Integer.parseInt(key.group(2));
      String tokenFile = environment.getOrDefault("VAULT_TOKEN_FILE", "").strip();
      return tokenFile.isEmpty()
          ? new VaultSigner(vault, variable("VAULT_TOKEN"), key.group(1), version)
          : new VaultSigner(vault, Path.of(tokenFile), key.group(1), version);
    } catch (IOException e) {
      throw new UncheckedIOException(expected + " (" + e + ")", e);
    }
  }

  private String variable(String name) {
    String value = environment.getOrDefault(name, "").strip();
    if (value.isEmpty()) {
      throw new IllegalArgumentException("set the environment variable " + name);
    }
    return value;
  }
}
