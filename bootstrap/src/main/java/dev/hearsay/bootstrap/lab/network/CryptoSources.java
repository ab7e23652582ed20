// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.lab.network;

import com.google.inject.Module;
import dev.hearsay.bootstrap.plugin.AdapterChoice;
import dev.hearsay.bootstrap.plugin.AdapterChoice.Chosen;
import dev.hearsay.bootstrap.plugin.PluginAlgorithms;
import dev.hearsay.bootstrap.plugin.Plugins;
import dev.hearsay.bootstrap.wiring.CryptoAdapterModule;
import dev.hearsay.crypto.signature.SignatureAlgorithm;
import dev.hearsay.domain.provider.CryptoProvider;
import java.util.Iterator;

/**
 * The crypto that the demo can use, by name: Fabric's with Bouncy Castle, and that of {@link
 * Plugins}.
 */
public final class CryptoSources implements Iterable<String> {
  /** The name of Fabric's crypto. */
  public static final String BC = "bc";

  private static AdapterChoice<CryptoProvider, CryptoSource> choice() {
    return AdapterChoice.<CryptoProvider, CryptoSource>of(CryptoProvider.class, PluginCrypto::new)
        .or(BC, BcCryptoSource::new);
  }

  /** All names, for the help of an option. */
  @Override
  public Iterator<String> iterator() {
    return choice().names().iterator();
  }

  /**
   * Finds the crypto for a network.
   *
   * @throws dev.hearsay.application.base.SetupException if there is none with this name
   */
  static Chosen<CryptoSource> find(String name) {
    return choice().find("--crypto", name);
  }

  private record PluginCrypto(CryptoProvider provider) implements CryptoSource {
    @Override
    public SignatureAlgorithm keys() {
      return PluginAlgorithms.of(provider);
    }

    @Override
    public Module moduleFor(NodeSlot slot) {
      return new CryptoAdapterModule(Plugins.create(provider, slot.configured()));
    }
  }
}
