// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.scenario;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.block.BlockSettings;
import dev.hearsay.domain.discovery.DiscoverySettings;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.peer.delivery.DeliverySettings;
import dev.hearsay.domain.port.MessageCodec;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.testkit.commit.CommitEvent;
import dev.hearsay.testkit.commit.SimulatedHost;
import dev.hearsay.testkit.condition.Loss;
import dev.hearsay.testkit.condition.Probability;
import dev.hearsay.testkit.fault.FaultInjector;
import dev.hearsay.testkit.fault.FaultSchedule;
import dev.hearsay.testkit.invariant.BlockTrafficIsBounded;
import dev.hearsay.testkit.invariant.BlocksKeepArriving;
import dev.hearsay.testkit.invariant.ExpectedChannel;
import dev.hearsay.testkit.invariant.ExpectedState;
import dev.hearsay.testkit.invariant.Invariant;
import dev.hearsay.testkit.invariant.Invariants;
import dev.hearsay.testkit.invariant.Liveness;
import dev.hearsay.testkit.invariant.RecoverableBlocks;
import dev.hearsay.testkit.invariant.Violation;
import dev.hearsay.testkit.memory.Traffic;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * One run of a network with channels, blocks and faults, from node startup to the final report.
 *
 * <p>First, the nodes start and discover each other. Then faults are injected while the same blocks
 * are published in each organization. After the last fault, any nodes that are configured to start
 * late join the network. The network must then meet all {@link Liveness} goals within {@link
 * #recovery()}, plus any extra time needed to transfer blocks over limited uplinks. All invariants
 * are checked throughout the run.
 */
public final class Scenario {

  private static final ChannelId MAIN_CHANNEL = ChannelId.of("mychannel");
  private static final ChannelId INSIDER_CHANNEL = ChannelId.of("inside");
  private static final Duration LIVENESS_INTERVAL = Duration.ofSeconds(1);
  private static final int MEMBERSHIP_SAMPLES = 1_000;

  private final ScenarioSettings settings;
  private final Simulation simulation;
  private final ScenarioNodes nodes;
  private final Consumer<SimulatedNode> starter;
  private final Map<ChannelId, ChannelUnderTest> channels = new LinkedHashMap<>();
  private final List<CommittingChannel> committing = new ArrayList<>();
  private final List<SimulatedHost> hosts = new ArrayList<>();
  private final List<SimulatedNode> late;
  private final BlockPlan plan;
  private final UplinkMeter meter;
  private final FaultInjector injector;
  private final Invariants invariants;
  private final Liveness liveness;
  private final MembershipTimeline membership;
  private final BlockPropagation propagation;
  private final NetworkCounters counters;
  private final FalsePositives falsePositives;
  private FaultSchedule schedule = FaultSchedule.NONE;
  private ActiveFaults activeFaults;

  /** Creates a scenario without starting it. All nodes use {@code codec}. */
  public Scenario(ScenarioSettings settings, MessageCodec codec) {
    this(settings, codec, _ -> {});
  }

  /**
   * Creates a scenario without starting it.
   *
   * @param onViolation called immediately for each violation; it may throw to abort the run
   */
  public Scenario(ScenarioSettings settings, MessageCodec codec, Consumer<Violation> onViolation) {
    this.settings = settings;
    this.counters = new NetworkCounters(settings.blocks().warmup());
    this.simulation =
        new Simulation(settings.simulation(), codec, ScenarioNodes.orgs(settings.size().orgs()));
    simulation.keepNoHistory();
    this.nodes = new ScenarioNodes(settings.size(), simulation);
    this.starter = SeedNames.areUsedIn(settings) ? new SeedNames(simulation)::start : nodes::start;
    this.late = nodes.last(settings.size().late());
    this.plan = new BlockPlan(settings, simulation.randomness("block sizes"));
    this.meter = new UplinkMeter(simulation, settings, plan);
    this.injector = new FaultInjector(simulation, this::start);
    ExpectedState expected = new Expected();
    this.invariants = new Invariants(simulation, expected, this::describe, onViolation);
    if (settings.commits()) {
      Randomness speeds = simulation.randomness("machines");
      for (SimulatedNode node : simulation.nodes()) {
        hosts.add(new SimulatedHost(node, settings.heap(), SimulatedHost.Speed.draw(speeds)));
      }
      injector.enableCommitFaults(hosts);
    }
    addChannel(MAIN_CHANNEL, simulation.nodes());
    if (settings.size().insiders() > 0) {
      addChannel(INSIDER_CHANNEL, nodes.first(settings.size().insiders(), /* orgs= */ 1));
    }
    this.activeFaults = new ActiveFaults(simulation, schedule, Duration.ZERO);

    RecoverableBlocks recoverable = recoverableBlocks(expected);
    this.liveness = new Liveness(simulation, expected, recoverable);
    Duration resolution = settings.duration().dividedBy(MEMBERSHIP_SAMPLES).plusNanos(1);
    this.membership = new MembershipTimeline(simulation::elapsed, resolution);
    this.propagation =
        new BlockPropagation(simulation::elapsed, this::members, this::absentOrFaulty);
    this.falsePositives = new FalsePositives(simulation, node -> activeFaults.affect(node));

    List.of(membership, counters, propagation, recoverable, falsePositives)
        .forEach(simulation::listen);
    channels.values().forEach(simulation::listen);
    invariants.listeners().forEach(simulation::listen);
    if (settings.links().areLimited() && !settings.commits()) {
      uplinkInvariants(expected, recoverable).forEach(simulation::listen);
    }
    configureNetwork();
  }

  private RecoverableBlocks recoverableBlocks(ExpectedState expected) {
    BlockSettings.Store store = settings.node().channels().blocks().store();
    return plan.mustBeLossless()
        ? RecoverableBlocks.all(simulation, expected)
        : new RecoverableBlocks(simulation, expected, store.ttl(), store.maxBytes(), recovery());
  }

  private List<Invariant> uplinkInvariants(ExpectedState expected, RecoverableBlocks recoverable) {
    return List.of(
        new BlocksKeepArriving(
            simulation,
            expected,
            recoverable,
            recovery().plus(plan.spreadTime()),
            () -> settings.links().areLossy() || !activeFaults.nodes().isEmpty(),
            invariants::report),
        new BlockTrafficIsBounded(
            simulation,
            expected,
            new TrafficBudget(settings, plan, this::members),
            invariants::report));
  }

  private void addChannel(ChannelId name, List<SimulatedNode> members) {
    if (settings.commits()) {
      List<SimulatedHost> machines =
          hosts.stream().filter(host -> members.contains(host.node())).toList();
      committing.add(
          new CommittingChannel(simulation, name, machines, settings.blocks(), invariants::report));
      channels.put(name, committing.getLast());
      return;
    }
    long subscription = channels.size() + 1L;
    channels.put(
        name,
        new ScenarioChannel(
            simulation,
            name,
            subscription,
            members,
            settings.blocks().publishers(),
            settings.links().areLimited()));
  }

  private void configureNetwork() {
    if (settings.nodes().tight()) {
      simulation.network().limitMessages(TightSettings.largestMessage(settings.blocks().bytes()));
    }
    if (settings.links().areLimited()) {
      long rate = settings.links().uplinkBytesPerSecond();
      simulation.nodes().forEach(node -> simulation.limitUplink(node, rate));
      simulation.network().setWindow(settings.links().windowBytes());
    }
    if (settings.links().areLossy()) {
      Probability probability =
          new Probability(simulation.randomness("loss"), settings.links().lossPerMille());
      simulation.network().imposeEverywhere(() -> new Loss(probability), counters::countLoss);
    }
  }

  /** Returns the simulated network. */
  public Simulation simulation() {
    return simulation;
  }

  /** Returns what each node currently knows about every other node. */
  public MembershipSnapshot membershipSnapshot() {
    return MembershipSnapshot.of(simulation);
  }

  /**
   * Returns how many times each commit event has occurred, or an empty map if the nodes in this
   * scenario do not commit blocks.
   */
  public Map<CommitEvent, Long> commitCounts() {
    Map<CommitEvent, Long> sums = new EnumMap<>(CommitEvent.class);
    committing.forEach(channel -> channel.addCountsTo(sums));
    return sums;
  }

  /**
   * Returns how many times a running node has been declared dead while no injected fault affected
   * it or its observer. Unlike {@link ScenarioReport.Members#falseDeaths}, the count includes the
   * deaths that lossy links explain.
   */
  @InternalApi
  public long falsePositives() {
    return falsePositives.count();
  }

  /** Returns how long the network may take to recover after the last fault. */
  public Duration recovery() {
    return Liveness.bound(settings.node());
  }

  /**
   * Returns the recovery time plus, with commits, the longest pause between two calls to an
   * orderer.
   */
  private Duration ledgerRecovery() {
    return settings.commits()
        ? recovery().plus(DeliverySettings.defaults().longestPause())
        : recovery();
  }

  // ---- the run

  /**
   * Runs the scenario. This method can be called only once.
   *
   * @throws ScenarioTooShortException if the duration leaves no time for the faults
   */
  public ScenarioReport run() {
    startInitialNodes();
    boolean hasFormed = awaitMembership();
    if (hasFormed && awaitsChannels()) {
      pollUntil(() -> channels.keySet().stream().allMatch(this::isFormed), recovery());
    }
    Duration formed = simulation.elapsed();
    Duration active = plan.length(activeTime());
    schedule = drawFaults(active);
    if (SeedNames.areUsedIn(settings)) {
      schedule = SeedNames.withRollingRestart(schedule, initialNodes(), active);
    }
    activeFaults = new ActiveFaults(simulation, schedule.later(formed), aftermath());
    injector.inject(schedule);
    planBlocks(active);
    for (CommittingChannel channel : committing) {
      channel.watchProgress(
          node -> settings.links().areLossy() || activeFaults.obstruct(node),
          ledgerRecovery().plus(plan.spreadTime()));
      channel.watchFailover(() ->
          settings.links().areLossy()
              || settings.links().areLimited()
              || (settings.nodes().tight() && TightSettings.throttles(settings.blocks().bytes()))
              || !activeFaults.areOnlyOutages());
    }
    simulation.run(active);
    late.forEach(injector::start);
    Duration healed = awaitRecovery(ledgerRecovery().plus(plan.drainTime(active)));
    meter.stop();
    simulation.run(nonNegative(settings.duration().minus(simulation.elapsed())));
    invariants.checkAtRest();
    return report(hasFormed, formed, healed);
  }

  /**
   * Returns whether blocks and faults wait until the members of each channel know each other. On
   * limited uplinks, earlier blocks would be pulled instead of pushed, which would distort the
   * measurement. With two channels, a strategy would see one of them without peers, and a leak that
   * needs an empty channel would occur in every run instead of being caused by a fault.
   */
  private boolean awaitsChannels() {
    return !settings.commits() && (settings.links().areLimited() || settings.size().insiders() > 0);
  }

  /**
   * Returns whether each running member knows that all other running members of its organization
   * are in the channel.
   */
  private boolean isFormed(ChannelId name) {
    List<SimulatedNode> running =
        simulation.nodes().stream()
            .filter(node -> node.isRunning() && channel(name).isMember(node.name()))
            .toList();
    return running.stream().allMatch(node -> knowsItsOrganization(node, name, running));
  }

  private static boolean knowsItsOrganization(
      SimulatedNode node, ChannelId name, List<SimulatedNode> running) {
    Set<PkiId> known = new HashSet<>();
    node.view()
        .channel(name)
        .ifPresent(view -> view.peers().forEach(peer -> known.add(peer.member().pkiId())));
    return running.stream()
        .filter(other -> other.org().equals(node.org()) && !other.equals(node))
        .allMatch(other -> known.contains(other.pkiId()));
  }

  private void startInitialNodes() {
    if (SeedNames.areUsedIn(settings)) {
      initialNodes().stream()
          .filter(nodes.first(2, settings.size().orgs())::contains)
          .forEach(this::start);
      simulation.run(SeedNames.SCALE_UP_DELAY);
    }
    initialNodes().stream().filter(node -> node.starts() == 0).forEach(this::start);
  }

  private List<SimulatedNode> initialNodes() {
    return simulation.nodes().stream().filter(node -> !late.contains(node)).toList();
  }

  private Set<String> absentOrFaulty() {
    Set<String> names = new HashSet<>(activeFaults.nodes());
    late.forEach(node -> names.add(node.name()));
    return names;
  }

  private void start(SimulatedNode node) {
    starter.accept(node);
    channels.values().forEach(channel -> channel.join(node));
  }

  private boolean awaitMembership() {
    boolean hasFormed = simulation.runUntil(membership::isComplete, recovery()).isPresent();
    if (!hasFormed) {
      String first = simulation.nodes().getFirst().name();
      invariants.report("membership converges", "the network never formed", first);
    }
    return hasFormed;
  }

  /**
   * Returns the time available for faults and blocks: the remaining time minus the recovery time,
   * but at least half of the remaining time.
   */
  private Duration activeTime() {
    Duration left = nonNegative(settings.duration().minus(simulation.elapsed()));
    Duration beforeRecovery = left.minus(recovery());
    Duration half = left.dividedBy(2);
    return beforeRecovery.compareTo(half) > 0 ? beforeRecovery : half;
  }

  private FaultSchedule drawFaults(Duration within) {
    int count = settings.faults().count();
    if (settings.faults().steady()) {
      return FaultSchedule.steady(
          simulation.randomness("faults"),
          count,
          settings.faults().kinds(),
          initialNodes().stream()
              .filter(node -> channels.values().stream().noneMatch(c -> c.isPublisher(node)))
              .map(SimulatedNode::name)
              .toList(),
          plan.timeOf(settings.blocks().warmup(), within),
          within);
    }
    if (count > 0 && within.compareTo(FaultSchedule.SHORTEST_TIME) < 0) {
      throw new ScenarioTooShortException(
          "%s of %s seconds are left for %s faults, which need %s"
              .formatted(
                  within.toSeconds(),
                  settings.duration().toSeconds(),
                  count,
                  FaultSchedule.SHORTEST_TIME.toSeconds()));
    }
    return FaultSchedule.draw(
        simulation.randomness("faults"),
        count,
        settings.faults().kinds(),
        initialNodes().stream().map(SimulatedNode::name).toList(),
        within);
  }

  /**
   * Returns how long a fault may continue to cause nodes to be declared dead after the fault has
   * ended.
   */
  private Duration aftermath() {
    DiscoverySettings discovery = settings.node().discovery();
    return discovery.aliveExpirationTimeout().plus(discovery.reconnectInterval());
  }

  private void planBlocks(Duration within) {
    for (int i = 0; i < settings.blocks().count(); i++) {
      int number = i + 1;
      simulation.plan(plan.timeOf(i, within), () -> createBlock(number));
    }
  }

  private void createBlock(int number) {
    if (number == settings.blocks().warmup() + 1) {
      meter.start();
    }
    channels.values().forEach(channel -> channel.createBlock(plan.content(number)));
  }

  /** Waits for recovery, and reports a violation for each goal that is not met in time. */
  private Duration awaitRecovery(Duration limit) {
    Duration begin = simulation.elapsed();
    if (!pollUntil(() -> ledgerGaps().isEmpty() && liveness.isReached(), limit)) {
      Stream.concat(ledgerGaps().stream(), liveness.gaps().stream())
          .forEach(
              gap -> invariants.report(gap.rule(), gap.node() + " " + gap.detail(), gap.node()));
    }
    return simulation.elapsed().minus(begin);
  }

  private List<Liveness.Gap> ledgerGaps() {
    return committing.stream().flatMap(channel -> channel.gaps().stream()).toList();
  }

  /**
   * Advances time until a condition holds. The condition is expensive to check, so it is polled
   * rather than checked after every event. Returns whether the condition held within the time
   * limit.
   */
  private boolean pollUntil(BooleanSupplier condition, Duration limit) {
    Duration end = simulation.elapsed().plus(limit);
    boolean holds = condition.getAsBoolean();
    while (!holds && simulation.elapsed().compareTo(end) < 0) {
      simulation.run(LIVENESS_INTERVAL);
      holds = condition.getAsBoolean();
    }
    return holds;
  }

  private static Duration nonNegative(Duration time) {
    return time.isNegative() ? Duration.ZERO : time;
  }

  // ---- the report

  private ScenarioReport report(boolean hasFormed, Duration formed, Duration healed) {
    List<Traffic> traffic = simulation.network().traffic();
    List<ScenarioReport.Propagation> propagations = propagation.propagations();
    List<ScenarioReport.Propagation> measured =
        propagations.stream()
            .filter(each -> each.number() > settings.blocks().warmup())
            .filter(each -> each.number() <= settings.blocks().count())
            .toList();
    return new ScenarioReport(
        settings,
        schedule,
        new ScenarioReport.Run(simulation.elapsed(), simulation.events(), simulation.traceHash()),
        invariants.violations(),
        new ScenarioReport.Members(
            hasFormed, formed, healed, invariants.falseDeaths(), membership.samples()),
        blocks(propagations, measured),
        new ScenarioReport.Counts(
            traffic.stream().mapToLong(Traffic::bytes).sum(),
            (double) traffic.stream().filter(way -> way.messages() > 0).count()
                / simulation.nodes().size(),
            counters.messagesLost(),
            injector.counts(),
            counters.rejections()),
        settings.links().areLimited() ? meter.result(measured, MAIN_CHANNEL) : null);
  }

  private ScenarioReport.Blocks blocks(
      List<ScenarioReport.Propagation> propagations, List<ScenarioReport.Propagation> measured) {
    return new ScenarioReport.Blocks(
        LatencySummary.of(measured.stream().flatMap(each -> each.arrivals().stream()).toList()),
        LatencySummary.ofLastNodes(measured),
        propagation.latencies(),
        (double) counters.blockCopies() / Math.max(1, measured.size()),
        propagations);
  }

  private Violation.Run describe() {
    return new Violation.Run(settings.seed(), activeFaults.schedule(), settings.command());
  }

  // ---- what invariants expect

  private ChannelUnderTest channel(ChannelId name) {
    ChannelUnderTest channel = channels.get(name);
    if (channel == null) {
      throw new IllegalArgumentException("there is no channel " + name);
    }
    return channel;
  }

  private int members(ChannelId name, OrgId org) {
    return channel(name).membersOf(org).size();
  }

  private final class Expected implements ExpectedState {
    @Override
    public List<ChannelId> channels() {
      return List.copyOf(channels.keySet());
    }

    /** An adversary is a member of all channels of its organization. */
    @Override
    public boolean isMember(ChannelId channel, String name) {
      return channel(channel).isMember(name)
          || (simulation.find(name).isEmpty()
              && simulation.orgOf(name).filter(channel(channel)::hasOrganization).isPresent());
    }

    @Override
    public ExpectedChannel of(ChannelId name) {
      return channel(name);
    }

    @Override
    public boolean isEntitled(SimulatedNode one, SimulatedNode other) {
      return ScenarioNodes.isEntitled(one, other);
    }

    @Override
    public boolean isAffected(SimulatedNode node) {
      return settings.links().areLossy() || activeFaults.affect(node);
    }
  }
}
