// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.lab;

import com.google.inject.Module;
import dev.hearsay.bootstrap.plugin.PluginAlgorithms;
import dev.hearsay.bootstrap.plugin.Plugins;
import dev.hearsay.crypto.signature.SignatureAlgorithm;
import dev.hearsay.domain.provider.CryptoAdapter;
import dev.hearsay.domain.provider.CryptoProvider;
import dev.hearsay.testkit.lab.network.NodeSlot;

/** A source of a plugin's crypto adapters. */
record PluginCrypto(CryptoProvider provider) implements CryptoSource {
  @Override
  public SignatureAlgorithm keys() {
    return PluginAlgorithms.of(provider);
  }

  @Override
  public Module moduleFor(NodeSlot slot) {
    CryptoAdapter adapter = Plugins.create(provider, Lab.configured(slot));
    return binder -> binder.bind(CryptoAdapter.class).toInstance(adapter);
  }
}
