// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.scenario;

import dev.hearsay.application.node.Input.Command;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.ChannelConfig.Organization;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.testkit.fault.FaultInjector;
import dev.hearsay.testkit.fault.FaultKind;
import dev.hearsay.testkit.fault.FaultSchedule;
import dev.hearsay.testkit.invariant.ExpectedChannel;
import dev.hearsay.testkit.invariant.ExpectedState;
import dev.hearsay.testkit.invariant.Invariants;
import dev.hearsay.testkit.invariant.Liveness;
import dev.hearsay.testkit.invariant.Violation;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.Simulation;
import dev.hearsay.testkit.simulation.SimulationSettings;
import dev.hearsay.wire.ProtobufCodec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A seeded run in which a channel's organizations and anchor peers keep changing while faults are
 * injected. Three organizations with three nodes each trust each other only because of their
 * channels. The first organization stays in the channel. For even seeds, the first two
 * organizations also share a second channel, which never changes.
 *
 * <p>Each node receives a new configuration after its own delay. The nodes of a removed
 * organization either leave the channel or never learn of the removal, which is the usual case in
 * Fabric because orderers stop serving such an organization.
 *
 * <p>The general invariants and {@link RemovedIsGone} are checked throughout. At the end, every
 * node in the channel must see exactly the other nodes in the channel.
 */
final class ChangingOrganizations {

  /** The kinds of changes to the channel. */
  enum Change {
    ORGANIZATION_ADDED,
    ORGANIZATION_REMOVED_AND_LEFT,
    ORGANIZATION_REMOVED_UNAWARE,
    ORGANIZATION_ADDED_AGAIN,
    ANCHOR_PEERS_REPLACED,
    NODE_LEFT,
    NODE_REJOINED
  }

  private static final ChannelId CHANNEL = ChannelId.of("changing");
  private static final ChannelId STEADY_CHANNEL = ChannelId.of("steady");
  private static final List<OrgId> ORGS = ScenarioNodes.orgs(3);
  private static final Organization ORDERERS = organization(new OrgId("OrdererMSP"), List.of());
  private static final Duration CHANGING = Duration.ofMinutes(4);
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);
  private static final int LONGEST_GAP_MILLIS = 30_000;
  private static final int LONGEST_DELAY_MILLIS = 2_000;
  private static final int FAULTS = 6;

  /** Faults that do not stall a node's loop, and so do not extend the invariant's grace period. */
  private static final List<FaultKind> FAULT_KINDS =
      List.of(
          FaultKind.DROP,
          FaultKind.DELAY,
          FaultKind.DUPLICATE,
          FaultKind.REORDER,
          FaultKind.ONE_WAY,
          FaultKind.HALF_OPEN,
          FaultKind.RESET,
          FaultKind.PARTITION,
          FaultKind.ONE_WAY_PARTITION,
          FaultKind.CRASH,
          FaultKind.RESTART);

  private final long seed;
  private final Simulation simulation;
  private final Randomness randomness;
  private final ScenarioNodes nodes;
  private final FaultSchedule faults;
  private final Invariants invariants;
  private final RemovedIsGone removedIsGone;
  private final ChannelConfig steady;
  private final Set<Change> changes = EnumSet.noneOf(Change.class);

  /** The channel's organizations, with their anchor peers. */
  private final Map<OrgId, List<Endpoint>> members = new TreeMap<>();

  /** The channel's configurations, indexed by sequence number. */
  private final List<ChannelConfig> history = new ArrayList<>();

  /** The newest configuration of each organization that believes it is in the channel. */
  private final Map<OrgId, ChannelConfig> known = new TreeMap<>();

  private final Set<OrgId> removedBefore = new HashSet<>();
  private final Set<SimulatedNode> leftVoluntarily = new HashSet<>();

  ChangingOrganizations(long seed) {
    this.seed = seed;
    simulation = new Simulation(SimulationSettings.of(seed), new ProtobufCodec(), List.of());
    simulation.keepNoHistory();
    randomness = simulation.randomness("changes");
    nodes = new ScenarioNodes(simulation);
    List<String> names = nodes.grow(3, ORGS.size()).stream().map(SimulatedNode::name).toList();
    faults =
        FaultSchedule.draw(simulation.randomness("faults"), FAULTS, FAULT_KINDS, names, CHANGING);
    ORGS.subList(0, 2).forEach(org -> members.put(org, firstNodeOf(org)));
    steady = configuration(STEADY_CHANNEL, 0);
    invariants = new Invariants(simulation, new Permissive(), this::describe, violation -> {});
    removedIsGone =
        new RemovedIsGone(
            simulation,
            List.of(CHANNEL, STEADY_CHANNEL),
            (channel, sequence) ->
                channel.equals(CHANNEL) ? history.get(sequence.intValue()) : steady,
            invariants::report);
    invariants.listeners().forEach(simulation::listen);
    simulation.listen(removedIsGone);
  }

  /** Runs the scenario and returns its violations. */
  List<Violation> run() {
    publish();
    simulation.nodes().forEach(this::start);
    new FaultInjector(simulation, this::start).inject(faults);
    while (simulation.elapsed().compareTo(CHANGING) < 0) {
      runChecked(Duration.ofMillis(randomness.nextInt(LONGEST_GAP_MILLIS)));
      change();
    }
    members.replaceAll((org, anchors) -> firstNodeOf(org));
    publish();
    runChecked(Liveness.bound(simulation.settings().node()));
    simulation.nodes().stream().filter(this::isInChannel).forEach(this::checkPeers);
    invariants.checkAtRest();
    return invariants.violations();
  }

  /** Returns the kinds of changes that the run has made. */
  Set<Change> changes() {
    return changes;
  }

  private void runChecked(Duration duration) {
    for (Duration left = duration; left.isPositive(); left = left.minus(CHECK_INTERVAL)) {
      simulation.run(left.compareTo(CHECK_INTERVAL) < 0 ? left : CHECK_INTERVAL);
      simulation.nodes().stream().filter(SimulatedNode::isRunning).forEach(removedIsGone::check);
    }
  }

  private void start(SimulatedNode node) {
    nodes.start(node);
    if (seed % 2 == 0 && ORGS.indexOf(node.org()) < 2) {
      node.command(new Command.JoinChannel(steady));
    }
    update(node);
  }

  // ---- changes

  private void change() {
    switch (randomness.nextInt(4)) {
      case 0 -> replaceAnchorPeers(anyOf(List.copyOf(members.keySet())));
      case 1 -> leaveOrRejoin();
      default -> addOrRemove(anyOf(ORGS.subList(1, ORGS.size())));
    }
  }

  private void addOrRemove(OrgId org) {
    if (members.remove(org) == null) {
      members.put(org, anyAnchorPeersOf(org));
      changes.add(
          removedBefore.contains(org)
              ? Change.ORGANIZATION_ADDED_AGAIN
              : Change.ORGANIZATION_ADDED);
    } else if (randomness.nextInt(2) == 0) {
      removedBefore.add(org);
      known.remove(org);
      changes.add(Change.ORGANIZATION_REMOVED_AND_LEFT);
    } else {
      removedBefore.add(org);
      changes.add(Change.ORGANIZATION_REMOVED_UNAWARE);
    }
    publish();
  }

  private void replaceAnchorPeers(OrgId org) {
    members.put(org, anyAnchorPeersOf(org));
    changes.add(Change.ANCHOR_PEERS_REPLACED);
    publish();
  }

  /** Returns up to two endpoints, each of which may be one where no node listens. */
  private List<Endpoint> anyAnchorPeersOf(OrgId org) {
    List<Endpoint> candidates = new ArrayList<>();
    nodesOf(org).forEach(node -> candidates.add(node.self().externalEndpoint()));
    candidates.add(Simulation.externalEndpoint("decommissioned"));
    candidates.add(Simulation.externalEndpoint("mistyped" + history.size()));
    return randomness.choose(candidates, randomness.nextInt(3), endpoint -> true);
  }

  /** Toggles an organization's last node, which the final configuration does not rely on. */
  private void leaveOrRejoin() {
    SimulatedNode node = nodesOf(anyOf(ORGS)).getLast();
    if (leftVoluntarily.remove(node)) {
      changes.add(Change.NODE_REJOINED);
    } else {
      leftVoluntarily.add(node);
      changes.add(Change.NODE_LEFT);
    }
    update(node);
  }

  /** Creates the next configuration and distributes it. */
  private void publish() {
    ChannelConfig config = configuration(CHANNEL, history.size());
    history.add(config);
    members.keySet().forEach(org -> known.put(org, config));
    for (SimulatedNode node : simulation.nodes()) {
      Duration delay = Duration.ofMillis(randomness.nextInt(LONGEST_DELAY_MILLIS));
      simulation.plan(delay, () -> update(node));
    }
  }

  /** Tells a running node what its organization knows about the channel. */
  private void update(SimulatedNode node) {
    ChannelConfig config = known.get(node.org());
    if (node.isRunning()) {
      node.command(
          config == null || leftVoluntarily.contains(node)
              ? new Command.LeaveChannel(CHANNEL)
              : new Command.JoinChannel(config));
    }
  }

  private ChannelConfig configuration(ChannelId channel, long sequence) {
    List<Organization> organizations = new ArrayList<>();
    members.forEach((org, anchors) -> organizations.add(organization(org, anchors)));
    return new ChannelConfig(channel, sequence, organizations, List.of(ORDERERS));
  }

  private static Organization organization(OrgId org, List<Endpoint> anchors) {
    return new Organization(org, Bytes.EMPTY, anchors, List.of());
  }

  private List<Endpoint> firstNodeOf(OrgId org) {
    return List.of(nodesOf(org).getFirst().self().externalEndpoint());
  }

  private List<SimulatedNode> nodesOf(OrgId org) {
    return simulation.nodes().stream().filter(node -> node.org().equals(org)).toList();
  }

  private <T> T anyOf(List<T> choices) {
    return choices.get(randomness.nextInt(choices.size()));
  }

  // ---- expectations

  private boolean isInChannel(SimulatedNode node) {
    return members.containsKey(node.org()) && !leftVoluntarily.contains(node);
  }

  private void checkPeers(SimulatedNode node) {
    Set<PkiId> seen =
        node.view().channel(CHANNEL).stream()
            .flatMap(channel -> channel.peers().stream())
            .map(peer -> peer.member().pkiId())
            .collect(Collectors.toSet());
    for (SimulatedNode other : simulation.nodes()) {
      boolean isExpected = isInChannel(other) && !other.equals(node);
      if (seen.contains(other.pkiId()) != isExpected) {
        String detail = node.name() + (isExpected ? " misses " : " sees ") + other.name();
        invariants.report("the channel converges", detail, node.name(), other.name());
      }
    }
  }

  private Violation.Run describe() {
    return new Violation.Run(seed, faults, "new ChangingOrganizations(" + seed + ").run()");
  }

  /**
   * Leaves channel membership to {@link RemovedIsGone}, because nodes legitimately disagree about
   * it. For the same reason, any node may be declared dead. The channels have no blocks.
   */
  private static final class Permissive implements ExpectedState, ExpectedChannel {
    @Override
    public List<ChannelId> channels() {
      return List.of(CHANNEL, STEADY_CHANNEL);
    }

    @Override
    public boolean isMember(ChannelId channel, String name) {
      return true;
    }

    @Override
    public ExpectedChannel of(ChannelId channel) {
      return this;
    }

    @Override
    public Optional<Bytes> block(long number) {
      return Optional.empty();
    }

    @Override
    public long newest() {
      return 0;
    }

    @Override
    public boolean has(SimulatedNode member, long number) {
      return false;
    }

    @Override
    public long height(SimulatedNode member) {
      return 1;
    }

    @Override
    public boolean isEntitled(SimulatedNode one, SimulatedNode other) {
      return true;
    }

    @Override
    public boolean isAffected(SimulatedNode node) {
      return true;
    }
  }
}
