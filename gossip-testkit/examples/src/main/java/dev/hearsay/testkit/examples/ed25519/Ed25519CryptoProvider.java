// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.examples.ed25519;

import dev.hearsay.domain.provider.ConfiguredNode;
import dev.hearsay.domain.provider.CryptoAdapter;
import dev.hearsay.domain.provider.CryptoProvider;

/** The plugin that registers {@link Ed25519Crypto} under the name {@code jdk-ed25519}. */
public final class Ed25519CryptoProvider implements CryptoProvider {

  @Override
  public String name() {
    return "jdk-ed25519";
  }

  @Override
  public String keyAlgorithm() {
    return "ed25519";
  }

  @Override
  public CryptoAdapter create(ConfiguredNode node) {
    return CryptoAdapter.of(
        Ed25519Crypto.open(
            Ed25519Settings.of(node.mspFolder(), node.org()),
            node.keystore(),
            node.clock().instant()));
  }
}
