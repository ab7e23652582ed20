// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.invariant;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.message.Lane;
import dev.hearsay.testkit.memory.WireSize;
import dev.hearsay.testkit.simulation.SentMessage;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.Simulation;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Checks that the number of bytes that an organization sends in the {@linkplain Lane#BLOCKS block
 * lane} stays within a budget. The budget grows each time a new block is first delivered in that
 * organization.
 *
 * <p>Traffic is not counted if a fault affects its sender or receiver, because a faulty link may
 * lose any number of copies of a block. Responses to adversaries are not counted either, because an
 * adversary may request any number of copies.
 */
@InternalApi
public final class BlockTrafficIsBounded extends Invariant {

  /** The number of bytes that a correct implementation may send. */
  public interface Budget {

    /** Returns the bytes allowed for distributing one block to all members of the organization. */
    long perBlock(ChannelId channel, OrgId org, long number);

    /**
     * Returns the additional bytes allowed for a node that has just joined a channel with no prior
     * state.
     */
    long perJoin(ChannelId channel, OrgId org);
  }

  private final Simulation simulation;
  private final ExpectedState expected;
  private final Budget budget;
  private final Map<OrgId, Account> accounts = new HashMap<>();

  private record Block(ChannelId channel, long number) {}

  private record Membership(String node, ChannelId channel) {}

  private static final class Account {
    private final Set<Block> blocks = new HashSet<>();
    private final Set<Membership> joined = new HashSet<>();
    private long allowed;
    private long sent;
    private boolean isReported;
  }

  /** Creates the invariant, which reports each organization at most once. */
  public BlockTrafficIsBounded(
      Simulation simulation, ExpectedState expected, Budget budget, ViolationReporter reporter) {
    super("block traffic is bounded", reporter);
    this.simulation = simulation;
    this.expected = expected;
    this.budget = budget;
  }

  private Account account(SimulatedNode node) {
    return accounts.computeIfAbsent(node.org(), _ -> new Account());
  }

  @Override
  public void started(SimulatedNode node) {
    account(node).joined.removeIf(membership -> membership.node().equals(node.name()));
  }

  @Override
  public void emitted(SimulatedNode node, GossipEvent event) {
    if (event instanceof GossipEvent.BlockDelivered delivered) {
      Account account = account(node);
      if (account.blocks.add(new Block(delivered.channel(), delivered.number()))) {
        account.allowed += budget.perBlock(delivered.channel(), node.org(), delivered.number());
      }
    } else if (event instanceof GossipEvent.ChannelConfigured(ChannelId channel, long _)) {
      Account account = account(node);
      if (account.joined.add(new Membership(node.name(), channel))) {
        account.allowed += budget.perJoin(channel, node.org());
      }
    }
  }

  @Override
  public void sent(SentMessage sent) {
    if (Lane.of(sent.content()) != Lane.BLOCKS || !isBetweenHealthyNodes(sent)) {
      return;
    }
    Account account = account(sent.sender());
    account.sent += WireSize.of(sent.envelope());
    if (account.sent > account.allowed && !account.isReported) {
      account.isReported = true;
      report(
          "%s has sent %s bytes for %s blocks; at most %s are allowed"
              .formatted(sent.sender().org(), account.sent, account.blocks.size(), account.allowed),
          sent.sender().name(),
          sent.receiver());
    }
  }

  private boolean isBetweenHealthyNodes(SentMessage sent) {
    return !expected.isAffected(sent.sender())
        && simulation.find(sent.receiver()).filter(node -> !expected.isAffected(node)).isPresent();
  }
}
