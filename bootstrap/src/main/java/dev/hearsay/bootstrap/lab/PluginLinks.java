// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.lab;

import com.google.inject.Module;
import dev.hearsay.bootstrap.plugin.Plugins;
import dev.hearsay.domain.provider.TransportAdapter;
import dev.hearsay.domain.provider.TransportProvider;
import dev.hearsay.testkit.lab.network.FreePorts;
import dev.hearsay.testkit.lab.network.NodeSlot;
import java.util.List;

/** A plugin transport on the loopback interface. The nodes share only the port allocator. */
record PluginLinks(TransportProvider provider, FreePorts free) implements LinkSource {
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
    TransportAdapter adapter = Plugins.create(provider, Lab.configured(slot));
    return binder -> binder.bind(TransportAdapter.class).toInstance(adapter);
  }

  @Override
  public void close() {
    free.close();
  }
}
