// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.fault;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.testkit.adversary.DigestLies;
import dev.hearsay.testkit.adversary.EndpointProbing;
import dev.hearsay.testkit.adversary.EquivocatingHeights;
import dev.hearsay.testkit.adversary.ForgedSignatures;
import dev.hearsay.testkit.adversary.FutureTimestamps;
import dev.hearsay.testkit.adversary.ReplayedAlive;
import dev.hearsay.testkit.adversary.StaleTimestamps;
import dev.hearsay.testkit.commit.SimulatedHost;
import dev.hearsay.testkit.condition.Damage;
import dev.hearsay.testkit.condition.Duplication;
import dev.hearsay.testkit.condition.Loss;
import dev.hearsay.testkit.memory.LinkBreak;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.Simulation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Injects a schedule of faults into a simulation and counts their actual effects. */
@InternalApi
public final class FaultInjector {

  private static final List<FaultKind> COMMIT_KINDS =
      List.copyOf(EnumSet.range(FaultKind.CRASH_IN_COMMIT, FaultKind.FAILED_LEADER));

  private final Simulation simulation;
  private final Consumer<SimulatedNode> starter;
  private final Downtime downtime;
  private final ChannelUpdates channelUpdates;
  private final Map<FaultKind, Long> counts = new EnumMap<>(FaultKind.class);
  private final List<Fault> active = new ArrayList<>();
  private List<SimulatedHost> hosts = List.of();
  private int serial;

  /**
   * Creates an injector with no faults scheduled.
   *
   * @param starter starts a stopped node and gives it its bootstrap peers, channels and ledger
   *     heights
   */
  public FaultInjector(Simulation simulation, Consumer<SimulatedNode> starter) {
    this.simulation = simulation;
    this.starter = starter;
    this.downtime = new Downtime(simulation, this::start);
    this.channelUpdates = new ChannelUpdates(simulation);
  }

  /**
   * Enables faults in the commit path, which is the code that writes blocks to a node's ledger.
   *
   * @param hosts the machines of all nodes
   */
  public void enableCommitFaults(List<SimulatedHost> hosts) {
    this.hosts = List.copyOf(hosts);
  }

  /** Returns the kinds of faults that can be injected into nodes that do not commit blocks. */
  public static Set<FaultKind> kinds() {
    return Collections.unmodifiableSet(EnumSet.complementOf(EnumSet.copyOf(COMMIT_KINDS)));
  }

  /**
   * Returns the kinds of faults that can be injected into nodes that commit blocks. The result
   * excludes {@code CA_CHANGE} and {@code CARELESS_EMBEDDER}, because these faults configure a
   * channel directly instead of through a configuration block.
   */
  public static Set<FaultKind> kindsWithCommits() {
    return Collections.unmodifiableSet(
        EnumSet.complementOf(EnumSet.of(FaultKind.CA_CHANGE, FaultKind.CARELESS_EMBEDDER)));
  }

  /** Returns the kinds of faults that only a scenario with commits can simulate. */
  public static List<FaultKind> commitKinds() {
    return COMMIT_KINDS;
  }

  /** Schedules all the given faults, relative to the current time. */
  public void inject(FaultSchedule schedule) {
    schedule.faults().forEach(this::plan);
  }

  private void plan(Fault fault) {
    if (hosts.isEmpty() && COMMIT_KINDS.contains(fault.kind())) {
      throw new IllegalArgumentException(fault.kind() + " is not implemented");
    }
    simulation.plan(
        fault.begin(),
        () -> {
          active.add(fault);
          Runnable undo = begin(fault);
          simulation.plan(
              fault.length(),
              () -> {
                undo.run();
                active.remove(fault);
              });
        });
  }

  /**
   * Starts a fault. The fault calls {@link FaultContext#count} for each actual effect, such as a
   * lost message or a killed node.
   *
   * @return an action that ends the fault by undoing its effects and nothing else; it is called
   *     exactly once
   */
  private Runnable begin(Fault fault) {
    FaultContext context = new FaultContext(fault, simulation, downtime, counts, () -> ++serial);
    CommitFaults commits = new CommitFaults(context, hosts);
    return switch (fault.kind()) {
      case DROP -> LinkFaults.affectMessages(context, Loss::new);
      case DELAY -> LinkFaults.delay(context);
      case DUPLICATE -> LinkFaults.affectMessages(context, Duplication::new);
      case REORDER -> LinkFaults.reorder(context);
      case CORRUPT -> LinkFaults.affectMessages(context, Damage::flippedBit);
      case TRUNCATE -> LinkFaults.affectMessages(context, Damage::truncation);
      case THROTTLE -> LinkFaults.throttle(context);
      case FAIL_BUT_DELIVER -> LinkFaults.breakLinks(context, LinkBreak.WRITER);
      case ONE_WAY -> LinkFaults.oneWay(context);
      case HALF_OPEN -> LinkFaults.halfOpen(context);
      case RESET -> LinkFaults.reset(context);
      case PARTITION -> LinkFaults.separate(context, fault.nodes());
      case ONE_WAY_PARTITION -> LinkFaults.oneWayPartition(context);
      case BRIDGE_PARTITION -> LinkFaults.bridgePartition(context);
      case CRASH -> NodeFaults.crash(context);
      case RESTART -> NodeFaults.restart(context);
      case NEW_IDENTITY -> NodeFaults.newIdentity(context);
      case PAUSE -> NodeFaults.pause(context);
      case SLOW_NODE -> NodeFaults.slowNode(context);
      case CLOCK_JUMP -> NodeFaults.clockJump(context);
      case CLOCK_DRIFT -> NodeFaults.clockDrift(context);
      case IDENTITY_EXPIRY -> IdentityFaults.expiry(context);
      case RENEWAL -> IdentityFaults.renewal(context);
      case LATE_RENEWAL -> IdentityFaults.lateRenewal(context);
      case REVOCATION -> IdentityFaults.revocation(context);
      case CA_CHANGE -> IdentityFaults.caChange(context, channelUpdates);
      case TLS_SWAP -> IdentityFaults.tlsSwap(context);
      case TLS_LAPSE -> IdentityFaults.tlsLapse(context);
      case FORGED_SIGNATURES -> AdversaryFaults.join(context, new ForgedSignatures());
      case REPLAYED_ALIVE -> AdversaryFaults.join(context, new ReplayedAlive());
      case STALE_TIMESTAMPS -> AdversaryFaults.join(context, new StaleTimestamps());
      case FUTURE_TIMESTAMPS -> AdversaryFaults.join(context, new FutureTimestamps());
      case EQUIVOCATING_HEIGHTS -> AdversaryFaults.join(context, new EquivocatingHeights());
      case DIGEST_LIES -> AdversaryFaults.join(context, new DigestLies());
      case REQUEST_FLOOD -> AdversaryFaults.flood(context);
      case SELECTIVE_DROP -> AdversaryFaults.selectiveDrop(context);
      case NONSENSE -> AdversaryFaults.malformed(context);
      case ENDPOINT_PROBING -> AdversaryFaults.join(context, new EndpointProbing());
      case CARELESS_EMBEDDER -> new CarelessEmbedder(context).begin();
      case CRASH_IN_COMMIT -> commits.crashInCommit();
      case NEWER_JOIN_BLOCK -> commits.newerJoinBlock();
      case FULL_DISK -> commits.fullDisk();
      case LOST_DISK -> commits.lostDisk();
      case LYING_ORDERER -> commits.lyingOrderer();
      case LYING_HISTORY -> commits.lyingHistory();
      case WRONG_JOIN_BLOCK -> commits.wrongJoinBlock();
      case HUNG_DISK -> commits.hungDisk();
      case SLOW_CONSUMER -> commits.slowConsumer();
      case ORDERER_OUTAGE -> commits.ordererOutage();
      case RESTART_IN_OUTAGE -> commits.restartInOutage();
      case DEPOSED_LEADER -> commits.deposedLeader();
      case FAILED_LEADER -> commits.failedLeader();
    };
  }

  /** Starts a node and gives it any channel configurations that faults have changed. */
  public void start(SimulatedNode node) {
    starter.accept(node);
    channelUpdates.sendTo(node);
  }

  /** Returns the faults that are currently active. */
  public List<Fault> active() {
    return List.copyOf(active);
  }

  /** Returns the number of actual effects for each kind of fault. */
  public Map<FaultKind, Long> counts() {
    return Collections.unmodifiableMap(counts);
  }
}
