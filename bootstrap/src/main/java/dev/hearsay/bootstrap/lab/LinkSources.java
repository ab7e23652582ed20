// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.lab;

import com.google.inject.Module;
import dev.hearsay.bootstrap.plugin.AdapterCatalog;
import dev.hearsay.bootstrap.plugin.Plugins;
import dev.hearsay.bootstrap.wiring.TransportAdapterModule;
import dev.hearsay.domain.provider.TransportProvider;
import dev.hearsay.testkit.lab.network.FreePorts;
import dev.hearsay.testkit.lab.network.LabHost;
import dev.hearsay.testkit.lab.network.NodeSlot;
import java.util.List;

/**
 * The transports that the demo and the benchmark can use, by name: gRPC, in-process links, and any
 * from {@link Plugins}.
 */
final class LinkSources {
  private LinkSources() {}

  static AdapterCatalog<TransportProvider, LinkSource> choice() {
    return AdapterCatalog.of(TransportProvider.class, LinkSources::ofPlugin)
        .or(LabHost.GRPC, GrpcLinks::new)
        .or(LabHost.MEMORY, MemoryLinks::new);
  }

  private static LinkSource ofPlugin(TransportProvider provider) {
    return new PluginLinks(provider, new FreePorts(NodeSlot.LOOPBACK));
  }

  /** A plugin transport on the loopback interface. The nodes share only the port allocator. */
  private record PluginLinks(TransportProvider provider, FreePorts free) implements LinkSource {
    @Override
    public String name() {
      return provider.name();
    }

    @Override
    public List<Integer> ports(int count) {
      return free.take(count);
    }

    @Override
    public Module moduleFor(NodeSlot slot) {
      return new TransportAdapterModule(Plugins.create(provider, Lab.configured(slot)));
    }

    @Override
    public void close() {
      free.close();
    }
  }
}
