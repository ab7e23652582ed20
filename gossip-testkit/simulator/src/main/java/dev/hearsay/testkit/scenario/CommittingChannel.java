// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.scenario;

import dev.hearsay.application.node.Output;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.peer.delivery.DeliveryClientSettings.Leadership;
import dev.hearsay.testkit.commit.CommitEvent;
import dev.hearsay.testkit.commit.OrderedChain;
import dev.hearsay.testkit.commit.OrderedChain.Kind;
import dev.hearsay.testkit.commit.SimulatedCommitter;
import dev.hearsay.testkit.commit.SimulatedHost;
import dev.hearsay.testkit.invariant.CommitInvariants;
import dev.hearsay.testkit.invariant.FailoverInvariant;
import dev.hearsay.testkit.invariant.Liveness;
import dev.hearsay.testkit.invariant.ViolationReporter;
import dev.hearsay.testkit.simulation.BlockContent;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * A channel whose members run the production code for committing blocks. The seed determines which
 * blocks are configuration updates, and whether leaders are elected. Blocks are created in bursts,
 * so that several are forced to disk together.
 */
final class CommittingChannel extends ChannelUnderTest {

  private static final int ONE_IN_UPDATE = 4;
  private static final List<Integer> MEAN_BURSTS = List.of(3, 3, 10);

  /**
   * On average, one in this many chains adds an organization late. A chain has the same odds of
   * containing an unauthorized update, and of never adding a removed organization again.
   */
  private static final int ONE_IN_CHAINS = 3;

  private static final List<Kind> UPDATES =
      List.of(
          Kind.ANCHOR_PEERS,
          Kind.GUEST_ORGANIZATION,
          Kind.ORDERER_CHANGE,
          Kind.INVALID_TRANSACTION);

  private final Simulation simulation;
  private final Randomness randomness;
  private final int meanBurst;
  private final Map<String, SimulatedCommitter> committers = new LinkedHashMap<>();
  private final OrderedChain chain;
  private final CommitInvariants invariants;
  private final ViolationReporter reporter;
  private final boolean elects;

  /** The kind of each block, starting with block 1. */
  private final List<Kind> plan;

  /** The data of the blocks in the next burst. */
  private final List<BlockContent> burst = new ArrayList<>();

  /** Creates the channel, and adds its listeners to the simulation. */
  CommittingChannel(
      Simulation simulation,
      ChannelId name,
      List<SimulatedHost> hosts,
      ScenarioSettings.Blocks blocks,
      ViolationReporter reporter) {
    super(blocks.publishers());
    this.simulation = simulation;
    this.reporter = reporter;
    this.randomness = simulation.randomness("chain of " + name);
    this.meanBurst = MEAN_BURSTS.get(randomness.nextInt(MEAN_BURSTS.size()));
    Map<OrgId, List<Endpoint>> endpoints = new LinkedHashMap<>();
    for (SimulatedHost host : hosts) {
      SimulatedNode node = host.node();
      members.computeIfAbsent(node.org(), _ -> new ArrayList<>()).add(node);
      Endpoint external = node.self().externalEndpoint();
      if (!external.isNone()) {
        endpoints.computeIfAbsent(node.org(), _ -> new ArrayList<>()).add(external);
      }
    }
    this.plan = drawPlan(blocks.count());
    boolean isAddedLater = plan.subList(0, plan.size() / 4).contains(Kind.ADDED_ORGANIZATION);
    this.chain = new OrderedChain(simulation.authority(), name, endpoints, isAddedLater);
    this.invariants = new CommitInvariants(chain, simulation.settings().node(), reporter);
    simulation.listen(invariants);
    // Leadership is a setting of the node, so every channel draws the same value.
    this.elects = blocks.publishers() == 1 && simulation.randomness("leadership").nextInt(2) == 0;
    for (SimulatedHost host : hosts) {
      Leadership fixed = isPublisher(host.node()) ? Leadership.STATIC : Leadership.NONE;
      committers.put(
          host.node().name(),
          new SimulatedCommitter(
              simulation, host, chain, elects ? Leadership.ELECTED : fixed, invariants));
    }
  }

  /**
   * Checks from now on that the ledgers keep growing. A node has a source if all members of its
   * organization are healthy in this channel.
   *
   * @param isFaulty whether a fault affects a node as a whole
   */
  void watchProgress(Predicate<SimulatedNode> isFaulty, Duration recovery) {
    for (List<SimulatedNode> org : members.values()) {
      List<SimulatedCommitter> started =
          org.stream().filter(node -> node.starts() > 0).map(this::committerOf).toList();
      boolean hasSource =
          started.stream()
              .allMatch(each ->
                  each.canStore() && each.canReachOrderers() && !isFaulty.test(each.node()));
      started.forEach(each -> invariants.checkProgress(each, hasSource, recovery));
    }
    simulation.plan(CommitInvariants.CHECK_INTERVAL, () -> watchProgress(isFaulty, recovery));
  }

  /** Checks from now on that no failed candidate holds up blocks, if leaders are elected. */
  void watchFailover(BooleanSupplier isExcused) {
    if (elects) {
      for (List<SimulatedNode> org : members.values()) {
        new FailoverInvariant(
                simulation, org.stream().map(this::committerOf).toList(), isExcused, reporter)
            .watch();
      }
    }
  }

  /**
   * Chooses the content of each block. The last organization may be added in the first quarter of
   * the chain, removed in the second, and added again in the third. If there is an unauthorized
   * update, it is in the last quarter.
   */
  private List<Kind> drawPlan(int count) {
    List<Kind> kinds = new ArrayList<>();
    while (kinds.size() < count) {
      boolean isUpdate = randomness.nextInt(ONE_IN_UPDATE) == 0;
      kinds.add(isUpdate ? UPDATES.get(randomness.nextInt(UPDATES.size())) : Kind.TRANSACTIONS);
    }
    int quarter = count / 4;
    if (quarter > 0 && members.size() > 1) {
      if (randomness.nextInt(ONE_IN_CHAINS) == 0) {
        kinds.set(randomness.nextInt(quarter), Kind.ADDED_ORGANIZATION);
      }
      if (randomness.nextInt(2) == 0) {
        kinds.set(quarter + randomness.nextInt(quarter), Kind.REMOVED_ORGANIZATION);
        if (randomness.nextInt(ONE_IN_CHAINS) != 0) {
          kinds.set(2 * quarter + randomness.nextInt(quarter), Kind.ADDED_ORGANIZATION);
        }
      }
    }
    if (quarter > 0 && randomness.nextInt(ONE_IN_CHAINS) == 0) {
      int index = 3 * quarter + randomness.nextInt(quarter);
      Collections.fill(kinds.subList(index, count), Kind.TRANSACTIONS);
      kinds.set(index, Kind.UNAUTHORIZED_UPDATE);
    }
    return kinds;
  }

  /**
   * {@inheritDoc} If an organization is going to be added or removed, the node is also given an
   * anchor peer in each other organization, as if it had joined a second channel. This keeps the
   * node's membership view complete while the organization is not a member.
   */
  @Override
  public void join(SimulatedNode node) {
    if (!isMember(node.name())) {
      return;
    }
    committerOf(node).start();
    boolean membersChange =
        plan.contains(Kind.REMOVED_ORGANIZATION) || plan.contains(Kind.ADDED_ORGANIZATION);
    if (membersChange && !node.self().externalEndpoint().isNone()) {
      members.values().stream()
          .map(List::getFirst)
          .filter(first -> !first.org().equals(node.org()))
          .forEach(first -> simulation.anchor(node, first));
    }
  }

  @Override
  public void createBlock(BlockContent content) {
    burst.add(content);
    if (randomness.nextInt(meanBurst) == 0 || newest() + burst.size() == plan.size()) {
      burst.forEach(each -> chain.add(plan.get((int) newest()), each));
      burst.clear();
      committers.values().forEach(SimulatedCommitter::ordered);
    }
  }

  @Override
  public void told(SimulatedNode node, Output output) {
    if (isMember(node.name())) {
      committerOf(node).told(output);
    }
  }

  @Override
  public void stopped(SimulatedNode node) {
    if (isMember(node.name())) {
      committerOf(node).stopped();
    }
  }

  @Override
  public boolean isForged(Bytes block) {
    return chain.isForged(block);
  }

  private SimulatedCommitter committerOf(SimulatedNode node) {
    return Objects.requireNonNull(committers.get(node.name()), node.name());
  }

  /** Returns a description of what is missing from each incomplete ledger. */
  List<Liveness.Gap> gaps() {
    return committers.values().stream()
        .filter(each -> !isStranded(each))
        .flatMap(each -> invariants.gapOf(each).stream())
        .toList();
  }

  /**
   * Returns whether a node's next block is out of its reach for good. A leader that has stopped at
   * a rejected block no longer backfills the blocks that it lost with its disk.
   */
  private boolean isStranded(SimulatedCommitter at) {
    long next = at.disk().height();
    return chain.completeHeight() <= chain.newest()
        && committers.values().stream()
            .filter(each -> each.node().org().equals(at.node().org()) && isPublisher(each.node()))
            .allMatch(leader -> leader.hasFailed() && next < leader.disk().firstVerified());
  }

  @Override
  public boolean wasRemoved(SimulatedNode member) {
    return !chain.hasMember(member.org());
  }

  /** Adds how many times each event has occurred on any node to {@code sums}. */
  void addCountsTo(Map<CommitEvent, Long> sums) {
    for (SimulatedCommitter committer : committers.values()) {
      committer.counts().forEach((event, count) -> sums.merge(event, count, Long::sum));
    }
  }

  /**
   * {@inheritDoc} The nodes of a removed organization still count as members, because peers that
   * have not committed the removal yet keep sending to them.
   */
  @Override
  public boolean isMember(String node) {
    return committers.containsKey(node);
  }

  @Override
  public long newest() {
    return chain.newest();
  }

  @Override
  public Optional<Bytes> block(long number) {
    return chain.block(number);
  }

  @Override
  public long height(SimulatedNode member) {
    return committerOf(member).disk().durableHeight();
  }

  /**
   * {@inheritDoc} This implementation always returns true, because {@link #gaps} performs a
   * stricter check, namely that the ledger is complete.
   */
  @Override
  public boolean has(SimulatedNode member, long number) {
    return true;
  }
}
