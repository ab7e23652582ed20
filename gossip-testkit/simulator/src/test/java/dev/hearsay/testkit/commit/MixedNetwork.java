// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.commit;

import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.service.GapPolicy;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.testkit.invariant.CommitInvariants;
import dev.hearsay.testkit.simulation.Networks;
import dev.hearsay.testkit.simulation.SentMessage;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.Simulation;
import dev.hearsay.testkit.simulation.SimulationListener;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Full nodes and followed channels on one chain, under their invariants. The network also has
 * <i>intruders</i>: nodes that ignore each update that excludes them, and keep asking for blocks.
 */
public final class MixedNetwork implements SimulationListener {

  /** It may get the update itself, and it may get everything once it is admitted again. */
  public static final String NO_LEAK = "an excluded peer gets no block after the update";

  /** Each node lists and serves exactly the peers that the chain admits. */
  public static final String SAME_PEERS = "both kinds of nodes share blocks with the same peers";

  /** No fault is active, and the nodes have had time to catch up. */
  public static final String NO_STALL = "every admitted node reaches the end of the chain";

  final CommittingNetwork commits;
  final Simulation simulation;
  final OrderedChain chain;
  final List<SimulatedCommitter> full = new ArrayList<>();
  final List<Followed> followed = new ArrayList<>();
  final List<SimulatedNode> intruders = new ArrayList<>();

  /** Who has sent a block to which intruder since the last check of the peers. */
  private final Set<String> served = new TreeSet<>();

  private @Nullable Violated violation;

  /** Ends a run at its first violation. */
  public static final class Violated extends AssertionError {
    private static final long serialVersionUID = 1;

    private final String rule;

    Violated(String rule, String detail) {
      super(rule + ": " + detail);
      this.rule = rule;
    }

    public String rule() {
      return rule;
    }
  }

  /** A node that follows the channel, and the arguments with which its application starts. */
  final class Followed {
    final FollowedMember member;
    final FollowedInvariants invariants;
    long joinBlock;
    GapPolicy gaps = GapPolicy.waitForEveryBlock();

    private Followed(SimulatedNode node) {
      member = new FollowedMember(simulation, node);
      invariants = new FollowedInvariants(chain, member, MixedNetwork.this::report);
      simulation.listen(invariants);
    }

    SimulatedNode node() {
      return member.node;
    }

    /** Starts the node, after a crash if it is running. */
    void start() {
      member.kill();
      commits.start(member.node);
      invariants.follow(joinBlock, gaps);
    }

    /** Appends the chain's blocks from {@code first} to {@code last} to the store. */
    void store(long first, long last) {
      for (long number = first; number <= last; number++) {
        member.store.append(number, block(number));
      }
    }

    @Override
    public String toString() {
      return "%s (join block %s, first block %s, height %s, next block %s, waiting: '%s')"
          .formatted(
              node().name(),
              joinBlock,
              gaps.first(),
              member.store.height(),
              invariants.next(),
              node().isRunning() ? member.waiting() : "stopped");
    }
  }

  MixedNetwork(CommittingNetwork commits) {
    this.commits = commits;
    this.simulation = commits.simulation;
    this.chain = commits.chain;
    simulation.listen(this);
  }

  // ---- nodes

  /** Checks the full nodes that are added from now on. */
  void checkLedgers() {
    var invariants = new CommitInvariants(chain, simulation.settings().node(), this::report);
    simulation.listen(invariants);
    commits.observeWith(invariants);
  }

  SimulatedCommitter addFull(String name, OrgId org) {
    full.add(commits.add(name, org));
    return full.getLast();
  }

  Followed addFollowed(String name, OrgId org) {
    followed.add(new Followed(simulation.add(name, org)));
    return followed.getLast();
  }

  void startIntruder(String name, OrgId org) {
    SimulatedNode node = simulation.add(name, org);
    intruders.add(node);
    commits.start(node);
    updateIntruders();
  }

  /** Gives each intruder the latest configuration, unless that configuration excludes it. */
  void updateIntruders() {
    ChannelConfig latest = chain.configurations().lastEntry().getValue();
    long height = chain.configurations().lastKey() + 1;
    intruders.stream()
        .filter(node -> isAdmitted(node) && !latest.equals(lastJoinedBy(node).orElse(null)))
        .forEach(node -> {
          node.command(new Command.JoinChannel(latest));
          // It wants only the later blocks, and claims none.
          node.command(new Command.UpdateLedgerHeight(chain.channel(), height, Bytes.EMPTY, 1));
        });
  }

  private Optional<ChannelConfig> lastJoinedBy(SimulatedNode node) {
    return Optional.ofNullable(node.configurations().get(chain.channel()));
  }

  /** Returns the full nodes and the followed channels. */
  List<SimulatedNode> honest() {
    return Stream.concat(
            full.stream().map(SimulatedCommitter::node), followed.stream().map(Followed::node))
        .toList();
  }

  boolean isAdmitted(SimulatedNode node) {
    return chain.admits(chain.newest(), node);
  }

  // ---- blocks

  Bytes block(long number) {
    return chain.block(number).orElseThrow();
  }

  OrgId currentOrderer() {
    return chain.configurations().lastEntry().getValue().ordererOrgs().getFirst().org();
  }

  /** Returns a block that continues the chain, but is not part of it. */
  Bytes nextBlockBy(OrgId orderer, long lastConfiguration, Bytes data) {
    long last = chain.newest();
    return simulation
        .authority()
        .newOrderedBlock(chain.channel(), last + 1, block(last), orderer, lastConfiguration, data);
  }

  /** Lets the intruders push a block to their organizations. */
  void push(long number, Bytes block) {
    intruders.forEach(node -> node.command(simulation.gossip(chain.channel(), number, block)));
  }

  // ---- who gets blocks

  @Override
  public void sent(SentMessage sent) {
    if (!intruders.isEmpty() && !intruders.contains(sent.sender())) {
      SentBlocks.numbersIn(simulation, sent).forEach(number -> checkSent(sent, number));
    }
  }

  /**
   * The configuration before a block must admit its receiver, or a later one that the sender has.
   */
  private void checkSent(SentMessage sent, long number) {
    SimulatedNode receiver = simulation.node(sent.receiver());
    if (intruders.contains(receiver)) {
      served.add(pair(sent.sender(), receiver));
    }
    long known = lastJoinedBy(sent.sender()).map(ChannelConfig::sequence).orElse(0L);
    if (number > 0
        && !chain.admits(number - 1, receiver)
        && chain.configurations().tailMap(number).entrySet().stream()
            .noneMatch(
                it -> it.getValue().sequence() <= known && chain.admits(it.getKey(), receiver))) {
      report(
          NO_LEAK,
          "%s, with configuration %s, sends block %s to %s in a %s"
              .formatted(
                  sent.sender().name(),
                  known,
                  number,
                  receiver.name(),
                  sent.content().getClass().getSimpleName()));
    }
  }

  private static String pair(SimulatedNode sender, SimulatedNode receiver) {
    return sender.name() + " to " + receiver.name();
  }

  /** Lets the intruders ask every node for the latest blocks. */
  void intrude(int count) {
    long first = Math.max(1, chain.completeHeight() - count);
    intruders.forEach(node -> commits.request(node, honest(), first, first + count - 1));
  }

  /** Checks that each admitted node lists and serves the admitted nodes, and no others. */
  void checkPeers() {
    List<SimulatedNode> members = honest().stream().filter(this::isAdmitted).toList();
    await(
        SAME_PEERS,
        Duration.ofMinutes(2),
        () -> wrongPeers(members).isEmpty(),
        () -> wrongPeers(members).toString());
    served.clear();
    await(SAME_PEERS, Duration.ofMinutes(1), () -> probe(members), () -> "only served: " + served);
  }

  /** Returns whether exactly the admitted intruders have had a block from each member. */
  private boolean probe(List<SimulatedNode> members) {
    intrude(1);
    run(Duration.ofSeconds(2));
    return members.stream()
        .allMatch(member ->
            intruders.stream()
                .allMatch(peer -> served.contains(pair(member, peer)) == isAdmitted(peer)));
  }

  private List<String> wrongPeers(List<SimulatedNode> members) {
    List<String> wrong = new ArrayList<>();
    for (SimulatedNode member : members) {
      var listed = Networks.peersOf(member);
      simulation.nodes().stream()
          .filter(peer -> !peer.equals(member) && listed.contains(peer.pkiId()) != isAdmitted(peer))
          .forEach(peer -> wrong.add(pair(member, peer)));
    }
    return wrong;
  }

  // ---- running

  /** Runs until every admitted node has the whole chain. */
  void awaitComplete(Duration limit) {
    await(NO_STALL, limit, () -> incomplete().isEmpty(), () -> incomplete().toString());
  }

  private List<String> incomplete() {
    return Stream.concat(
            full.stream()
                .filter(it ->
                    isAdmitted(it.node()) && it.disk().durableHeight() < chain.completeHeight())
                .map(it ->
                    "%s (height %s, %s)"
                        .formatted(it.node().name(), it.disk().height(), it.readinessProblems())),
            followed.stream()
                .filter(it -> isAdmitted(it.node()) && !it.invariants.isComplete())
                .map(Followed::toString))
        .toList();
  }

  /** Runs until a condition holds, and reports a violation if that takes too long. */
  void await(String rule, Duration limit, BooleanSupplier condition, Supplier<String> detail) {
    Duration end = simulation.elapsed().plus(limit);
    while (!condition.getAsBoolean()) {
      if (simulation.elapsed().compareTo(end) >= 0) {
        report(rule, detail.get());
      }
      run(Duration.ofMillis(500));
    }
    throwViolation();
  }

  void run(Duration time) {
    simulation.run(time);
    throwViolation();
  }

  void require(boolean condition, String rule, String detail) {
    if (!condition) {
      report(rule, detail);
    }
    throwViolation();
  }

  /** Only records the violation, because a channel would take an exception for a failed step. */
  void report(String rule, String detail, String... nodes) {
    if (violation == null) {
      String when = " after %s, with %s blocks".formatted(simulation.elapsed(), chain.newest());
      violation = new Violated(rule, detail + when);
    }
  }

  private void throwViolation() {
    if (violation != null) {
      throw violation;
    }
  }
}
