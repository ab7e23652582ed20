// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.plugin;

import com.google.inject.Module;
import dev.hearsay.application.base.Closer;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.provider.ConfiguredNode;
import dev.hearsay.domain.provider.CryptoAdapter;
import dev.hearsay.domain.provider.CryptoProvider;
import org.slf4j.LoggerFactory;

/** Creates the adapters of crypto plugins, and has the plugins release them. */
@InternalApi
public final class CryptoPlugins {

  private CryptoPlugins() {}

  /** Returns a module that binds a new adapter, which is released when {@code owner} closes. */
  public static Module open(CryptoProvider plugin, ConfiguredNode node, Closer owner) {
    CryptoAdapter adapter = Plugins.create(plugin, node);
    owner.register(() -> release(plugin, adapter));
    return binder -> binder.bind(CryptoAdapter.class).toInstance(adapter);
  }

  private static void release(CryptoProvider plugin, CryptoAdapter adapter) {
    try {
      plugin.release(adapter);
    } catch (RuntimeException | LinkageError failure) {
      LoggerFactory.getLogger("hearsay.node")
          .warn("{} could not release its crypto adapter", plugin.name(), failure);
    }
  }
}
