// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.simulation;

import static dev.hearsay.testkit.simulation.SimulatedChannel.CHANNEL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.base.ReorderBuffer.Item;
import dev.hearsay.application.follower.CommitTarget;
import dev.hearsay.application.follower.Follower;
import dev.hearsay.application.node.Output;
import dev.hearsay.domain.block.RequiredBlocks;
import dev.hearsay.domain.config.OrderingService;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.peer.delivery.DeliverySettings;
import dev.hearsay.peer.delivery.ChannelDelivery;
import dev.hearsay.testkit.commit.SimulatedGossip;
import dev.hearsay.testkit.commit.SimulatedLoop;
import dev.hearsay.testkit.crypto.KeylessAuthority;
import dev.hearsay.testkit.memory.MemoryOrderers;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A node with a ledger that outlives it. The production {@link Follower} fills the ledger, and the
 * production {@link ChannelDelivery} fetches and publishes blocks while the node leads.
 */
final class OrderedMember implements CommitTarget, SimulationListener {

  private final Simulation simulation;
  private final SimulatedNode node;
  private final SimulatedChannel channel;
  private final MemoryOrderers orderers;
  private final Supplier<OrderingService> configuration;
  private final List<Bytes> ledger = new ArrayList<>(List.of(Bytes.utf8("genesis")));
  private @Nullable NodeProcess process;
  private boolean isLeading;

  private record NodeProcess(SimulatedGossip gossip, Follower follower) {}

  OrderedMember(
      Simulation simulation,
      SimulatedNode node,
      SimulatedChannel channel,
      MemoryOrderers orderers,
      Supplier<OrderingService> configuration) {
    this.simulation = simulation;
    this.node = node;
    this.channel = channel;
    this.orderers = orderers;
    this.configuration = configuration;
    simulation.listen(this);
    follow();
  }

  private void follow() {
    SimulatedLoop loop = new SimulatedLoop(simulation, node, "commits", 100);
    SimulatedGossip gossip = new SimulatedGossip(simulation, node, CHANNEL, loop);
    Follower follower = new Follower(this, gossip, loop, failure -> assertThat(failure).isEmpty());
    process = new NodeProcess(gossip, follower);
    follower.start();
    gossip.serve(
        number -> Optional.of(number).filter(n -> n < height()).map(n -> ledger.get(n.intValue())));
    follower.requireBlocks();
    follower.join(channel.config(1));
  }

  @Override
  public void told(SimulatedNode by, Output output) {
    if (by.equals(node) && process != null) {
      process.gossip().told(output);
    }
  }

  SimulatedNode node() {
    return node;
  }

  List<Bytes> ledger() {
    return ledger;
  }

  boolean isLeading() {
    return isLeading;
  }

  void lead() {
    NodeProcess current = Objects.requireNonNull(process);
    ChannelDelivery.Source source =
        new ChannelDelivery.Source(
            node.crypto(), orderers::newClient, DeliverySettings.defaults(), true);
    isLeading = true;
    current
        .follower()
        .then(() ->
            new ChannelDelivery(source, current.follower(), current.gossip(), configuration)
                .start(true, Set.of(), () -> isLeading = false));
  }

  void kill() {
    Objects.requireNonNull(process).follower().close();
    process = null;
    isLeading = false;
    node.kill();
  }

  void restart(SimulatedNode contact) {
    node.start();
    simulation.bootstrap(node, contact);
    follow();
  }

  @Override
  public long height() {
    return ledger.size();
  }

  @Override
  public Bytes lastHash() {
    return KeylessAuthority.linkOf(ledger.getLast()).hash();
  }

  @Override
  public RequiredBlocks required(Optional<Item> afterGap) {
    return RequiredBlocks.ALL;
  }

  @Override
  public Optional<Bytes> read(long number) {
    return Optional.empty();
  }

  @Override
  public boolean maySkipTo(long number, Bytes block) {
    return false;
  }

  @Override
  public Preparation prepare(long number, Bytes block) {
    return new Ready(() -> ledger.add(block));
  }

  @Override
  public void force() {}
}
