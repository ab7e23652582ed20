// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.wiring;

import com.google.inject.AbstractModule;
import com.google.inject.Provides;
import com.google.inject.Singleton;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.port.Comm;
import dev.hearsay.domain.port.TlsTrust;
import dev.hearsay.testkit.memory.MemoryNetwork;
import java.util.List;

/** Binds the transport to in-process links. */
public final class MemoryTransportModule extends AbstractModule {
  private final MemoryNetwork network;
  private final String name;
  private final List<Endpoint> endpoints;

  /**
   * Creates the module for one node.
   *
   * @param name the node's name, which must be unique in the network
   * @param endpoints the endpoints at which other nodes reach the node
   */
  public MemoryTransportModule(MemoryNetwork network, String name, List<Endpoint> endpoints) {
    this.network = network;
    this.name = name;
    this.endpoints = List.copyOf(endpoints);
  }

  @Provides
  @Singleton
  Comm comm() {
    return network.join(name, endpoints.toArray(Endpoint[]::new));
  }

  /** Provides a no-op implementation, because these links do not use certificates. */
  @Provides
  @Singleton
  TlsTrust tls() {
    return certificates -> {};
  }
}
