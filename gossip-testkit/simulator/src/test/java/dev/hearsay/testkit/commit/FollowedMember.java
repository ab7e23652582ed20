// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.commit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.follower.Follower;
import dev.hearsay.application.judge.ConfigurationPool;
import dev.hearsay.application.node.Output;
import dev.hearsay.application.service.InMemoryChannelStore;
import dev.hearsay.application.store.StoreConfigurations;
import dev.hearsay.application.store.StoreTarget;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.port.ChannelStore;
import dev.hearsay.testkit.crypto.KeylessBlockFormat;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.Simulation;
import dev.hearsay.testkit.simulation.SimulationListener;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A node that follows a channel with the production classes, and a store that outlives it. */
final class FollowedMember implements SimulationListener {
  final SimulatedNode node;
  final ChannelStore store = new InMemoryChannelStore();
  boolean isStoreFailing;
  Optional<Throwable> failure = Optional.empty();

  private final Simulation simulation;
  private @Nullable Run run;

  /** The state machines of one process. */
  record Run(
      SimulatedGossip gossip,
      StoreConfigurations configurations,
      StoreTarget target,
      Follower follower) {}

  FollowedMember(Simulation simulation, SimulatedNode node) {
    this.simulation = simulation;
    this.node = node;
    simulation.listen(this);
  }

  /** Follows a channel in the node's current process. */
  void follow(ChannelConfig config, StoreTarget.Needs needs) {
    SimulatedLoop loop = new SimulatedLoop(simulation, node, "commits", 100);
    var gossip = new SimulatedGossip(simulation, node, config.channel(), loop);
    var configurations =
        new StoreConfigurations(
            gossip,
            new KeylessBlockCodec(simulation.codec()),
            new KeylessBlockFormat(),
            node.crypto(),
            new ConfigurationPool(),
            config);
    Predicate<Runnable> always =
        step -> {
          step.run();
          return true;
        };
    Predicate<Runnable> unlessFailing =
        step -> {
          if (isStoreFailing) {
            loop.after(Duration.ofSeconds(1), () -> run().follower().resume());
          }
          return !isStoreFailing && always.test(step);
        };
    var attempts = new StoreTarget.Attempts(always, unlessFailing, always);
    var target =
        new StoreTarget(
            gossip,
            store,
            node.crypto(),
            configurations,
            config.block(),
            needs,
            attempts,
            () -> {});
    Follower follower = new Follower(target, gossip, loop, cause -> failure = cause);
    run = new Run(gossip, configurations, target, follower);
    failure = Optional.empty();
    var _ = target.join(follower);
  }

  Run run() {
    return Objects.requireNonNull(run);
  }

  void kill() {
    run = null;
    node.kill();
  }

  /** Returns the configuration that the node has in effect. */
  ChannelConfig config() {
    return node.view().channel(run().gossip().channel()).orElseThrow().config();
  }

  /** Checks that the store has only the chain's blocks, and none that a full node would refuse. */
  void assertHasOnlyBlocksOf(OrderedChain chain) {
    assertThat(store.height()).isLessThanOrEqualTo(chain.completeHeight());
    for (long number = 1; number < store.height(); number++) {
      assertThat(store.read(number)).isIn(Optional.empty(), chain.block(number));
    }
  }

  @Override
  public void told(SimulatedNode by, Output output) {
    if (by.equals(node) && run != null) {
      run.gossip().told(output);
    }
  }
}
