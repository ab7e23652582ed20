// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.wiring;

import com.google.inject.AbstractModule;
import com.google.inject.Provider;
import com.google.inject.Provides;
import com.google.inject.Singleton;
import dev.hearsay.application.privatedata.PrivateDataFormat;
import dev.hearsay.application.privatedata.PrivateDataHandler;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.bootstrap.gossip.Injectors;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.TransientStore;
import java.util.function.Supplier;

/** Binds {@link TransientStore}, in which a node that has channels keeps its private data. */
public final class PrivateDataModule extends AbstractModule {
  private final Supplier<TransientStore> store;
  private final long maxBlockRetention;

  /** Starts handling the private data of a node that is about to join its channels. */
  @FunctionalInterface
  interface Handlers {
    PrivateDataHandler start(GossipService node);
  }

  /**
   * Creates the module for one node.
   *
   * @param store supplies the store when the node joins its channels; the caller closes the store
   * @param maxBlockRetention the number of blocks for which private data is kept after its
   *     endorsement
   */
  public PrivateDataModule(Supplier<TransientStore> store, long maxBlockRetention) {
    this.store = store;
    this.maxBlockRetention = maxBlockRetention;
  }

  /**
   * Provides the store. It is not a singleton, so that a node without channels does not open a
   * file.
   */
  @Provides
  TransientStore store() {
    return store.get();
  }

  @Provides
  @Singleton
  Handlers handlers(
      MessageCryptoService crypto, Provider<TransientStore> stores, PrivateDataFormat format) {
    return node ->
        PrivateDataHandler.start(
            node, crypto, Injectors.provide(stores), format, maxBlockRetention);
  }
}
