// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.howto;

import com.google.inject.Guice;
import com.google.inject.Module;
import dev.hearsay.application.base.Closer;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.bootstrap.gossip.ServiceModule;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.provider.CryptoAdapter;
import dev.hearsay.domain.provider.TransportAdapter;
import dev.hearsay.testkit.crypto.KeylessAuthority;
import dev.hearsay.testkit.memory.Delivery;
import dev.hearsay.testkit.memory.MemoryNetwork;

/** Starts gossip services without sockets or keys, as the manual does, and closes them. */
final class MemoryNodes implements AutoCloseable {
  final MemoryNetwork network = new MemoryNetwork(Delivery.immediate());
  final KeylessAuthority authority = new KeylessAuthority("test");

  private final Closer closer = new Closer();

  GossipService start(String name, OrgId org) {
    return start(name, org, NodeSettings.defaults().faster(10), _ -> {});
  }

  GossipService start(String name, OrgId org, NodeSettings settings, GossipMetrics listener) {
    var endpoint = Endpoint.of(name, 7051);
    var transport = TransportAdapter.withoutTls(network.join(name, endpoint), endpoint::port);
    Module adapters =
        binder -> {
          binder.bind(TransportAdapter.class).toInstance(transport);
          binder.bind(CryptoAdapter.class).toInstance(authority.newCrypto(org, name));
        };
    var service = new ServiceModule(endpoint.text()).settings(settings).metrics(listener);
    return closer.register(
        Guice.createInjector(service, adapters).getInstance(GossipService.class));
  }

  @Override
  public void close() {
    closer.close();
  }
}
