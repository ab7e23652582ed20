// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.lab;

import com.google.inject.Module;
import dev.hearsay.application.base.Closer;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.service.NodeRuntime;
import dev.hearsay.bootstrap.wiring.Assembly;
import dev.hearsay.bootstrap.wiring.HearsayModule;
import dev.hearsay.bootstrap.wiring.LedgerModule;
import dev.hearsay.bootstrap.wiring.ListenerModule;
import dev.hearsay.bootstrap.wiring.LogModule;
import dev.hearsay.bootstrap.wiring.NodePlan;
import dev.hearsay.crypto.signature.SignatureAlgorithm;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.routing.StrategyProvider;
import dev.hearsay.peer.commit.CommitListener;
import dev.hearsay.peer.startup.NodeStartup;
import dev.hearsay.peer.startup.StartupPlan;
import dev.hearsay.testkit.lab.network.NodeSlot;
import dev.hearsay.testkit.lab.network.NodeWiring;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/** Wires the nodes of a local network with {@link HearsayModule}. */
public final class LocalWiring implements NodeWiring {
  private final Closer closer = new Closer();
  private final Queue<Closer> cryptoOwners = new ConcurrentLinkedQueue<>();
  private final LinkSource links;
  private final CryptoSource crypto;
  private final NodeRuntime runtime;

  /** Creates the wiring for one network. Closing the wiring also closes {@code links}. */
  public LocalWiring(LinkSource links, CryptoSource crypto) {
    closer.register(this::closeCryptoOwners);
    this.links = closer.register(links);
    this.crypto = crypto;
    this.runtime = closer.register(new NodeRuntime());
  }

  @Override
  public String transport() {
    return links.name();
  }

  @Override
  public SignatureAlgorithm keys() {
    return crypto.keys();
  }

  @Override
  public List<Integer> ports(int count) {
    return links.ports(count);
  }

  @Override
  public NodeStartup wire(
      NodeSlot slot,
      NodeSettings settings,
      StrategyProvider strategy,
      StartupPlan plan,
      @Nullable Path blockLog,
      List<GossipMetrics> listeners,
      CommitListener commits) {
    List<Module> adapters =
        List.of(
            cryptoOf(slot),
            links.moduleFor(slot),
            blockLog == null ? LedgerModule.none() : LedgerModule.inFile(blockLog, slot.name()),
            binder -> binder.bind(StrategyProvider.class).toInstance(strategy),
            // Demos and benchmarks print their own results.
            LogModule.none(),
            new ListenerModule(listeners, List.of(commits)));
    NodePlan node = new NodePlan(settings, slot.internalEndpoint(), slot.externalEndpoint());
    return Assembly.injector(new HearsayModule(node, plan, runtime, adapters))
        .getInstance(NodeStartup.class);
  }

  private void closeCryptoOwners() {
    Closer owners = new Closer();
    cryptoOwners.forEach(owners::register);
    owners.close();
  }

  private Module cryptoOf(NodeSlot slot) {
    Closer owner = new Closer();
    cryptoOwners.add(owner);
    return crypto.moduleFor(slot, owner);
  }

  @Override
  public void close() {
    closer.close();
  }
}
