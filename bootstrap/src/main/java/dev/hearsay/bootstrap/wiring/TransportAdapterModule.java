// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.wiring;

import com.google.inject.AbstractModule;
import dev.hearsay.bootstrap.gossip.TransportPortsModule;
import dev.hearsay.domain.provider.TransportAdapter;

/** Binds the transport ports to an existing adapter that has not been started. */
public final class TransportAdapterModule extends AbstractModule {
  private final TransportAdapter transport;

  /** Creates the module for one node's transport. */
  public TransportAdapterModule(TransportAdapter transport) {
    this.transport = transport;
  }

  @Override
  protected void configure() {
    bind(TransportAdapter.class).toInstance(transport);
    install(new TransportPortsModule());
  }
}
