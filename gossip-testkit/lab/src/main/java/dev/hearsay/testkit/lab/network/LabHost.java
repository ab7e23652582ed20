// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.lab.network;

import dev.hearsay.application.base.Closer;
import dev.hearsay.application.base.SetupException;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.routing.StrategyProvider;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;

/**
 * The services that commands such as {@code demo}, {@code bench} and {@code simulate} need from the
 * composition root: looking up adapters by name and wiring nodes.
 */
public interface LabHost {

  /** The name of the transport that uses gRPC with mutual TLS. */
  String GRPC = "grpc";

  /** The name of the in-process transport. */
  String MEMORY = "memory";

  /** The name of the Fabric-compatible crypto adapter, which uses Bouncy Castle. */
  String BC = "bc";

  /** A kind of adapter that an option selects. */
  enum Kind {
    TRANSPORT,
    CRYPTO,
    STRATEGY,
    METRICS
  }

  /**
   * Returns the names of the built-in adapters of a kind, followed by the names of plugin adapters.
   */
  List<String> names(Kind kind);

  /**
   * Validates a name that the user typed, and returns its canonical spelling.
   *
   * @throws SetupException if there is no such adapter; the other lookup methods throw this
   *     exception for the same reason
   */
  String resolve(Kind kind, String name);

  /** Prepares the wiring for one network. The caller must close the wiring. */
  NodeWiring wiring(String transport, String crypto);

  /** Finds a dissemination strategy. */
  StrategyProvider strategy(String name);

  /** Finds the plugin that provides the dissemination strategy used in a recording. */
  StrategyProvider recordedStrategy(Path recording, String name);

  /**
   * Creates a plugin's metrics listener for one node, and registers the listener with {@code
   * closer}.
   */
  GossipMetrics openMetrics(String name, NodeSlot node, Closer closer);

  /** Returns the command line that runs Hearsay with the given arguments in another process. */
  List<String> command(List<String> arguments);

  /**
   * Turns the log off, unless the user has chosen a log level. The lines of simulated nodes would
   * bury the report.
   *
   * @return an action that turns the log on again
   */
  Runnable muteLog();

  /** Waits briefly for pending log lines to be written before the process halts. */
  void flushLog();

  /**
   * The names of one kind of adapter, as listed in an option's help text. Picocli needs a separate
   * class for each kind.
   */
  abstract class Names implements Iterable<String> {
    private final LabHost host;
    private final Kind kind;

    /** Creates the list of names for the given kind of adapter. */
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
