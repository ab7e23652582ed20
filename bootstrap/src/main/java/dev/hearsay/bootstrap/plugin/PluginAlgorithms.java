// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.plugin;

import dev.hearsay.crypto.SignatureAlgorithmProvider;
import dev.hearsay.crypto.generate.KeyAlgorithm;
import dev.hearsay.crypto.generate.SignatureAlgorithms;
import dev.hearsay.crypto.signature.SignatureAlgorithm;
import dev.hearsay.domain.provider.CryptoProvider;
import java.util.List;

/**
 * The identity key algorithms by name, including both Fabric's algorithms and those from {@link
 * Plugins}.
 */
public final class PluginAlgorithms implements SignatureAlgorithms {

  private static AdapterCatalog<SignatureAlgorithmProvider, SignatureAlgorithm> choice() {
    AdapterCatalog<SignatureAlgorithmProvider, SignatureAlgorithm> choice =
        AdapterCatalog.of(SignatureAlgorithmProvider.class, SignatureAlgorithmProvider::algorithm);
    for (KeyAlgorithm ofFabric : KeyAlgorithm.values()) {
      choice = choice.or(ofFabric.option(), ofFabric::algorithm);
    }
    return choice;
  }

  /** Returns the names of all algorithms. */
  public List<String> names() {
    return choice().names();
  }

  /** Looks up an algorithm by the name that an option specifies. */
  public SignatureAlgorithm named(String option, String name) {
    return choice().find(option, name).create();
  }

  /** Returns the key algorithm that a crypto plugin expects. */
  public static SignatureAlgorithm of(CryptoProvider crypto) {
    return crypto instanceof SignatureAlgorithmProvider provider
        ? provider.algorithm()
        : KeyAlgorithm.parse(crypto.name(), crypto.keyAlgorithm()).algorithm();
  }

  @Override
  public List<SignatureAlgorithm> ofPlugins() {
    return Plugins.installed().all(SignatureAlgorithmProvider.class).stream()
        .map(SignatureAlgorithmProvider::algorithm)
        .toList();
  }
}
