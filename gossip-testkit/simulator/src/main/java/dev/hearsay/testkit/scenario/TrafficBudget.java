// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.scenario;

import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.testkit.invariant.BlockTrafficIsBounded;
import java.util.function.ToIntBiFunction;

/** The traffic budget for a scenario's blocks: the {@link StrategyCost} plus allowances. */
final class TrafficBudget implements BlockTrafficIsBounded.Budget {

  /**
   * The allowance for the block header and the protocol messages that accompany one copy of a
   * block.
   */
  private static final int OVERHEAD_BYTES = 512;

  /**
   * A node that has not seen a large block yet may request its first large block from this many
   * peers.
   */
  private static final int FIRST_BLOCK_REQUESTS = 7;

  /**
   * The extra copies allowed per member in a scenario with faults, because healthy nodes must also
   * send whatever a faulty forwarding node or an adversary withheld.
   */
  private static final int REPAIR_COPIES_PER_MEMBER = 2;

  private final ScenarioSettings settings;
  private final BlockPlan plan;
  private final ToIntBiFunction<ChannelId, OrgId> members;

  /**
   * Creates the budget.
   *
   * @param members returns the number of channel members in an organization
   */
  TrafficBudget(
      ScenarioSettings settings, BlockPlan plan, ToIntBiFunction<ChannelId, OrgId> members) {
    this.settings = settings;
    this.plan = plan;
    this.members = members;
  }

  @Override
  public long perBlock(ChannelId channel, OrgId org, long number) {
    int size = members.applyAsInt(channel, org);
    int bytes = plan.bytes(number);
    int repair = settings.faults().count() > 0 ? REPAIR_COPIES_PER_MEMBER * (size - 1) : 0;
    double copies = StrategyCost.of(settings, size, bytes).copies() + repair;
    return (long) (copies * (bytes + OVERHEAD_BYTES));
  }

  @Override
  public long perJoin(ChannelId channel, OrgId org) {
    long copies = Math.min(FIRST_BLOCK_REQUESTS, members.applyAsInt(channel, org) - 1);
    return copies * (settings.blocks().bytes() + OVERHEAD_BYTES);
  }
}
