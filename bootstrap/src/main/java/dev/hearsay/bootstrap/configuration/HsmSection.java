// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.configuration;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.bootstrap.configuration.PeerSettings.HardwareModule;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.pkcs11.TokenSettings;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Reads the location of a private key in an HSM from {@code peer.BCCSP.PKCS11}. */
final class HsmSection {
  private final ConfigValues values;

  HsmSection(ConfigValues values) {
    this.values = values;
  }

  /**
   * Reads the settings.
   *
   * @param keystore the directory for key files
   * @param hasFile whether a key file exists; the key file is used if no PKCS #11 library is
   *     configured
   * @return the HSM settings, or empty if the key is in a file
   * @throws SetupException if a setting is missing or malformed
   */
  Optional<HardwareModule> read(Path keystore, boolean hasFile) {
    boolean isNamed = values.get(PeerKeys.KEY_PROVIDER).equals("PKCS11");
    if (!isNamed || (hasFile && values.get(PeerKeys.TOKEN_LIBRARY).isEmpty())) {
      return Optional.empty();
    }
    TokenSettings token =
        new TokenSettings(
            library(
                required(
                    PeerKeys.TOKEN_LIBRARY,
                    "specify the HSM's PKCS #11 library, or put the key in a file in " + keystore)),
            required(PeerKeys.TOKEN_LABEL, "specify the token's label"),
            required(
                PeerKeys.TOKEN_PIN,
                "set the environment variable " + PeerKeys.TOKEN_PIN.variable()));
    List<KeyId> ids = values.get(PeerKeys.TOKEN_KEY_IDS);
    String other = values.get(PeerKeys.TOKEN_KEY_ID);
    return Optional.of(new HardwareModule(token, ski -> id(ski, ids, other)));
  }

  /**
   * Resolves the library path. A name without a directory is returned unchanged so that the
   * operating system searches for the library.
   */
  private String library(String name) {
    return new File(name).getParent() != null ? values.resolve(name).toString() : name;
  }

  private String required(Key<String> key, String remedy) {
    String value = values.get(key);
    if (value.isEmpty()) {
      throw values.invalid(
          key, "peer.BCCSP.Default specifies that the private key is in an HSM", remedy);
    }
    return value;
  }

  /**
   * Returns the ID that a key has in the HSM token. The ID is determined in the same way as in
   * Fabric.
   */
  private static Bytes id(Bytes ski, List<KeyId> ids, String other) {
    return ids.stream()
        .filter(each -> each.ski().equals(ski.toHex()))
        .map(KeyId::id)
        .findFirst()
        .or(() -> Optional.of(other).filter(id -> !id.isEmpty()))
        .map(Bytes::utf8)
        .orElse(ski);
  }
}
