// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.lab;

import com.google.inject.Module;
import dev.hearsay.bootstrap.plugin.AdapterCatalog;
import dev.hearsay.bootstrap.plugin.PluginAlgorithms;
import dev.hearsay.bootstrap.plugin.Plugins;
import dev.hearsay.bootstrap.wiring.CryptoAdapterModule;
import dev.hearsay.crypto.signature.SignatureAlgorithm;
import dev.hearsay.domain.provider.CryptoProvider;
import dev.hearsay.testkit.lab.network.LabHost;
import dev.hearsay.testkit.lab.network.NodeSlot;

/**
 * The crypto adapters that the demo can use, by name: the Fabric-compatible Bouncy Castle adapter
 * and any from {@link Plugins}.
 */
final class CryptoSources {
  private CryptoSources() {}

  static AdapterCatalog<CryptoProvider, CryptoSource> choice() {
    return AdapterCatalog.<CryptoProvider, CryptoSource>of(CryptoProvider.class, PluginCrypto::new)
        .or(LabHost.BC, BcCryptoSource::new);
  }

  private record PluginCrypto(CryptoProvider provider) implements CryptoSource {
    @Override
    public SignatureAlgorithm keys() {
      return PluginAlgorithms.of(provider);
    }

    @Override
    public Module moduleFor(NodeSlot slot) {
      return new CryptoAdapterModule(Plugins.create(provider, Lab.configured(slot)));
    }
  }
}
