// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.simulate;

import dev.hearsay.application.base.Closer;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.routing.PushSettings;
import dev.hearsay.domain.routing.StrategyProvider;
import dev.hearsay.testkit.lab.network.LabHost;
import dev.hearsay.testkit.lab.network.NodeSlot;
import dev.hearsay.testkit.lab.network.NodeWiring;
import java.nio.file.Path;
import java.util.List;

/** A host that provides only the built-in strategies, which is all that a simulation needs. */
final class SimulatorHost implements LabHost {
  @Override
  public List<String> names(Kind kind) {
    return kind == Kind.STRATEGY ? PushSettings.strategies() : List.of();
  }

  @Override
  public StrategyProvider strategy(String name) {
    return PushSettings.defaults().withStrategy(name).strategyProvider();
  }

  /** Leaves the log on, because other test classes in this JVM share it. */
  @Override
  public Runnable muteLog() {
    return () -> {};
  }

  @Override
  public void flushLog() {}

  @Override
  public String resolve(Kind kind, String name) {
    throw new UnsupportedOperationException();
  }

  @Override
  public NodeWiring wiring(String transport, String crypto) {
    throw new UnsupportedOperationException();
  }

  @Override
  public StrategyProvider recordedStrategy(Path recording, String name) {
    throw new UnsupportedOperationException();
  }

  @Override
  public GossipMetrics openMetrics(String name, NodeSlot node, Closer closer) {
    throw new UnsupportedOperationException();
  }

  @Override
  public List<String> command(List<String> arguments) {
    throw new UnsupportedOperationException();
  }
}
