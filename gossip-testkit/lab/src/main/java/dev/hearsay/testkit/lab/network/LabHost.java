// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.lab.network;

import dev.hearsay.application.base.Closer;
import dev.hearsay.application.base.SetupException;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.routing.StrategyProvider;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;

/** What the lab's commands need from the composition root: adapters by name, and wired nodes. */
public interface LabHost {

  /** The name of gRPC with mutual TLS. */
  String GRPC = "grpc";

  /** The name of the transport within the process. */
  String MEMORY = "memory";

  /** The name of Fabric's crypto, with Bouncy Castle. */
  String BC = "bc";

  /** A kind of adapter that an option selects. */
  enum Kind {
    TRANSPORT,
    CRYPTO,
    STRATEGY,
    METRICS
  }

  /** The names of the built-in adapters of a kind, followed by those of plugins. */
  List<String> names(Kind kind);

  /**
   * Checks a name that the user typed, and returns it as the adapter spells it.
   *
   * @throws SetupException if there is no such adapter; so do the following methods
   */
  String resolve(Kind kind, String name);

  /** Prepares the wiring of one network. The caller closes it. */
  NodeWiring wiring(String transport, String crypto);

  /** Finds a dissemination strategy. */
  StrategyProvider strategy(String name);

  /** Finds the plugin with the dissemination strategy that a recording needs. */
  StrategyProvider recordedStrategy(Path recording, String name);

  /** Creates the metrics of a plugin for one node, and registers them with {@code closer}. */
  GossipMetrics openMetrics(String name, NodeSlot node, Closer closer);

  /** The command line that runs Hearsay with these arguments in another process. */
  List<String> command(List<String> arguments);

  /** Waits briefly for log lines that are not written yet, before the process halts. */
  void flushLog();

  /**
   * The names of one kind of adapter, for the help of an option. Picocli needs a class for each.
   */
  abstract class Names implements Iterable<String> {
    private final LabHost host;
    private final Kind kind;

    /** Lists the adapters of this kind. */
    protected Names(LabHost host, Kind kind) {
      this.host = host;
      this.kind = kind;
    }

    @Override
    public Iterator<String> iterator() {
      return host.names(kind).iterator();
    }
  }
}
