// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.lab;

import com.google.inject.Module;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.provider.TransportAdapter;
import dev.hearsay.testkit.lab.network.NodeSlot;
import dev.hearsay.testkit.memory.Delivery;
import dev.hearsay.testkit.memory.MemoryNetwork;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A source of in-process links, which use neither sockets nor TLS. */
public final class MemoryLinks implements LinkSource {
  private static final int FIRST_PORT = 7051;

  private final MemoryNetwork network = new MemoryNetwork(Delivery.immediate());

  @Override
  public String name() {
    return "memory";
  }

  @Override
  public List<Integer> ports(int count) {
    return IntStream.range(FIRST_PORT, FIRST_PORT + count).boxed().toList();
  }

  @Override
  public Module moduleFor(NodeSlot slot) {
    Endpoint[] endpoints =
        Stream.of(slot.internalEndpoint(), slot.externalEndpoint())
            .filter(endpoint -> !endpoint.isNone())
            .toArray(Endpoint[]::new);
    TransportAdapter adapter =
        TransportAdapter.withoutTls(
            network.join(slot.name(), endpoints), slot.internalEndpoint()::port);
    return binder -> binder.bind(TransportAdapter.class).toInstance(adapter);
  }

  @Override
  public void close() {
    // Nothing to close.
  }
}
