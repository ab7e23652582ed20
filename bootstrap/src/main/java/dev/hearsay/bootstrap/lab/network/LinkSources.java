// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.lab.network;

import com.google.inject.Module;
import dev.hearsay.bootstrap.plugin.AdapterChoice;
import dev.hearsay.bootstrap.plugin.AdapterChoice.Chosen;
import dev.hearsay.bootstrap.plugin.Plugins;
import dev.hearsay.bootstrap.wiring.TransportAdapterModule;
import dev.hearsay.domain.provider.TransportProvider;
import java.util.Iterator;
import java.util.List;

/**
 * The transports that the demo and the benchmark can use, by name: gRPC, links within the process,
 * and those of {@link Plugins}.
 */
public final class LinkSources implements Iterable<String> {
  /** The name of gRPC with mutual TLS. */
  public static final String GRPC = "grpc";

  /** The name of links within the process. */
  public static final String MEMORY = "memory";

  private static AdapterChoice<TransportProvider, LinkSource> choice() {
    return AdapterChoice.of(TransportProvider.class, LinkSources::ofPlugin)
        .or(GRPC, GrpcLinks::new)
        .or(MEMORY, MemoryLinks::new);
  }

  /** All names, for the help of an option. */
  @Override
  public Iterator<String> iterator() {
    return choice().names().iterator();
  }

  /**
   * Finds the transport for a network.
   *
   * @throws dev.hearsay.application.base.SetupException if there is none with this name
   */
  static Chosen<LinkSource> find(String name) {
    return choice().find("--transport", name);
  }

  private static LinkSource ofPlugin(TransportProvider provider) {
    return new PluginLinks(provider, new FreePorts(NodeSlot.LOOPBACK));
  }

  /** On the loopback interface; the nodes share nothing but the search for ports. */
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
      return new TransportAdapterModule(Plugins.create(provider, slot.configured()));
    }

    @Override
    public void close() {
      free.close();
    }
  }
}
