// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.lab;

import com.google.inject.Module;
import dev.hearsay.application.base.Closer;
import dev.hearsay.bootstrap.plugin.CryptoPlugins;
import dev.hearsay.bootstrap.plugin.PluginAlgorithms;
import dev.hearsay.crypto.signature.SignatureAlgorithm;
import dev.hearsay.domain.provider.CryptoProvider;
import dev.hearsay.testkit.lab.network.NodeSlot;

/** A source of a plugin's crypto adapters. */
record PluginCrypto(CryptoProvider provider) implements CryptoSource {
  @Override
  public SignatureAlgorithm keys() {
    return PluginAlgorithms.of(provider);
  }

  @Override
  public Module moduleFor(NodeSlot slot, Closer owner) {
    return CryptoPlugins.open(provider, Lab.configured(slot), owner);
  }
}
