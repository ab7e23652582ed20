// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.invariant;

import dev.hearsay.application.node.Input;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.Simulation;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * Checks that, while no fault is active, a member that is missing {@linkplain RecoverableBlocks
 * recoverable blocks} keeps receiving new blocks, regardless of load. {@link Liveness} requires
 * only that the member eventually have all recoverable blocks. This invariant detects a livelock
 * before the missing blocks expire and stop being recoverable.
 */
@InternalApi
public final class BlocksKeepArriving extends Invariant {

  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

  private final Simulation simulation;
  private final ExpectedState expected;
  private final RecoverableBlocks blocks;
  private final Duration longestStall;
  private final BooleanSupplier isFaultActive;

  /**
   * For each member that is missing blocks, the time at which it began waiting for its next block.
   */
  private final Map<Member, Duration> stalledSince = new HashMap<>();

  private Duration nextCheck = Duration.ZERO;

  private record Member(String node, ChannelId channel) {}

  /**
   * Creates the invariant.
   *
   * @param longestStall the maximum time that a member may wait for its next block
   * @param isFaultActive tests whether a fault is currently active anywhere in the network
   */
  public BlocksKeepArriving(
      Simulation simulation,
      ExpectedState expected,
      RecoverableBlocks blocks,
      Duration longestStall,
      BooleanSupplier isFaultActive,
      ViolationReporter reporter) {
    super("blocks keep arriving", reporter);
    this.simulation = simulation;
    this.expected = expected;
    this.blocks = blocks;
    this.longestStall = longestStall;
    this.isFaultActive = isFaultActive;
  }

  @Override
  public void emitted(SimulatedNode node, GossipEvent event) {
    if (event instanceof GossipEvent.BlockDelivered delivered) {
      stalledSince.remove(new Member(node.name(), delivered.channel()));
    }
  }

  @Override
  public void stepped(SimulatedNode ignored, Input input) {
    if (simulation.elapsed().compareTo(nextCheck) < 0) {
      return;
    }
    nextCheck = simulation.elapsed().plus(CHECK_INTERVAL);
    if (isFaultActive.getAsBoolean()) {
      stalledSince.clear();
      return;
    }
    for (ChannelId channel : expected.channels()) {
      simulation.nodes().stream()
          .filter(node -> expected.isMember(channel, node.name()))
          .forEach(node -> check(node, channel));
    }
  }

  private void check(SimulatedNode node, ChannelId channel) {
    Member member = new Member(node.name(), channel);
    List<Long> missing = node.isRunning() ? blocks.missing(channel, node) : List.of();
    if (missing.isEmpty()) {
      stalledSince.remove(member);
      return;
    }
    Duration now = simulation.elapsed();
    Duration stall = now.minus(stalledSince.computeIfAbsent(member, absent -> now));
    if (stall.compareTo(longestStall) > 0) {
      stalledSince.remove(member);
      report(
          "%s is missing %s of %s and has received no block for %s s"
              .formatted(node.name(), missing, channel, stall.toSeconds()),
          node.name());
    }
  }
}
