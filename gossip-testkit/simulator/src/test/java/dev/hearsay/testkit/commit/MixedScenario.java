// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.commit;

import static dev.hearsay.testkit.commit.CommittingNetwork.ORG1;
import static dev.hearsay.testkit.commit.CommittingNetwork.ORG2;

import dev.hearsay.application.follower.RefusedBlockException;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.service.GapPolicy;
import dev.hearsay.domain.block.BlockSettings;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.routing.PushSettings;
import dev.hearsay.testkit.commit.MixedNetwork.Followed;
import dev.hearsay.testkit.commit.OrderedChain.Kind;
import dev.hearsay.testkit.commit.SimulatedDisk.Failure;
import dev.hearsay.testkit.crypto.KeylessBlock;
import dev.hearsay.testkit.invariant.CommitInvariants;
import dev.hearsay.testkit.simulation.BlockContent;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.SimulationSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A random run of a {@link MixedNetwork}. In each round, updates of every kind are ordered while
 * nodes join, crash and fail. Each waiting channel must then name a true cause, and its advice must
 * work. The run ends with an unauthorized update, which every node must refuse.
 *
 * <p>With an even seed, full nodes fetch the blocks from orderers. With an odd seed, a followed
 * channel publishes them, and with every other odd seed, its store has a hole.
 */
public final class MixedScenario {

  /** A channel names one of the obstacles that it has, and none if it has none. */
  public static final String TRUE_CAUSE = "a waiting channel names the true cause";

  /** A writer refuses a block that its peers would reject, and no other block. */
  public static final String PUBLISHES_VALID = "a writer publishes exactly the valid blocks";

  /** A gap that the consumer does not need costs seconds, and not minutes. */
  public static final String PROMPT_START = "a consumer does not wait for unwanted blocks";

  private static final int ROUNDS = 3;
  private static final int STEPS = 14;
  private static final int MAX_BLOCK_BYTES = 1 << 20;
  private static final Duration UNTIL_NAMED = Duration.ofSeconds(90);
  private static final Duration UNTIL_COMPLETE = Duration.ofMinutes(3);
  private static final Duration PUBLISH_INTERVAL = Duration.ofMillis(20);

  private final long seed;
  private final SplittableRandom random;
  private final MixedNetwork network;
  private final OrderedChain chain;

  /** The actions that end the faults of this round, apart from failing stores and consumers. */
  private final List<Runnable> repairs = new ArrayList<>();

  private @Nullable Followed writer;

  private MixedScenario(long seed) {
    this.seed = seed;
    this.random = new SplittableRandom(seed);
    var checks = new BlockSettings.Checks(MAX_BLOCK_BYTES, 1_024, 4, 64 << 20);
    String strategy = oneOf(List.of("prefix-tree", "prefix-tree", "fabric-push", "flood"));
    NodeSettings node =
        NodeSettings.defaults().with(PushSettings.defaults().withStrategy(strategy));
    node =
        node.with(
            node.channels().with(all -> all.blocks = all.blocks.with(it -> it.checks = checks)));
    Duration verification = Duration.ofMillis(oneOf(List.of(1, 5, 50, 200)));
    var settings =
        new SimulationSettings(
            seed, Duration.ofMillis(1), Duration.ofMillis(5), verification, node);
    network = new MixedNetwork(new CommittingNetwork(false, settings, new CommitObserver() {}));
    network.simulation.keepNoHistory();
    network.checkLedgers();
    chain = network.chain;
  }

  /**
   * Runs the scenario of a seed.
   *
   * @throws MixedNetwork.Violated at the first violation
   */
  public static void run(long seed) {
    new MixedScenario(seed).run();
  }

  private void run() {
    startNodes();
    for (int round = 0; round < ROUNDS; round++) {
      for (int step = 0; step < STEPS; step++) {
        orderSomething();
        disturb();
        network.run(Duration.ofMillis(oneOf(List.of(0, 10, 100, 1_000, 3_000))));
        network.intrude(3);
      }
      recover();
    }
    admitEveryNode();
    recover();
    refuseUnauthorizedUpdate();
  }

  private void startNodes() {
    if (seed % 2 == 0) {
      startFull("leader1", ORG1);
      startFull("leader2", ORG2);
    } else {
      Followed source = network.addFollowed("leader1", ORG1);
      if (seed % 4 == 3) {
        startWithHole(source);
      } else {
        source.start();
        network.addFollowed("leader2", ORG2).start();
      }
      writer = source;
      publishNext(source);
    }
    for (OrgId org : List.of(ORG1, ORG2)) {
      startFull(nextName("full"), org);
      network.addFollowed(nextName("followed"), org).start();
      network.startIntruder(nextName("intruder"), org);
    }
    order(Kind.TRANSACTIONS);
    network.awaitComplete(UNTIL_COMPLETE);
    network.checkPeers();
  }

  private void startFull(String name, OrgId org) {
    network.commits.start(network.addFull(name, org));
  }

  private String nextName(String prefix) {
    return prefix + network.simulation.nodes().size();
  }

  // ---- a source that lacks blocks

  /**
   * The only store lacks blocks 11 to 20, until a full node fetches them from the orderers. Block 8
   * replaces the orderers, so a node that joins with it cannot verify the earlier blocks.
   */
  private void startWithHole(Followed source) {
    for (int number = 1; number <= 30; number++) {
      order(number == 8 ? Kind.ORDERER_CHANGE : Kind.TRANSACTIONS);
    }
    source.store(1, 10);
    source.store(21, 30);
    source.gaps = GapPolicy.startAt(31);
    source.start();
    Followed late = network.addFollowed(nextName("followed"), ORG1);
    late.joinBlock = 8;
    late.gaps = GapPolicy.startAt(25);
    late.start();
    Followed strict = network.addFollowed(nextName("followed"), ORG1);
    strict.start();

    network.await(PROMPT_START, Duration.ofMinutes(1), late.invariants::isComplete, late::toString);
    awaitCause(strict, List.of("block 11"));
    Followed lenient = network.addFollowed(nextName("followed"), ORG1);
    lenient.joinBlock = 8;
    lenient.store(8, 8);
    lenient.gaps = lenient.invariants.skipping();
    lenient.start();
    startFull("leader2", ORG2);
    network.awaitComplete(UNTIL_COMPLETE);
  }

  // ---- blocks

  private void orderSomething() {
    switch (random.nextInt(14)) {
      case 0 -> order(oneOf(List.of(Kind.ANCHOR_PEERS, Kind.GUEST_ORGANIZATION)));
      case 1 -> order(Kind.INVALID_TRANSACTION);
      case 2 -> replaceOrderer();
      case 3 -> order(chain.hasMember(ORG2) ? Kind.REMOVED_ORGANIZATION : Kind.ADDED_ORGANIZATION);
      case 4, 5 -> revokeSome();
      case 6 -> network.commits.order(1, 100_000); // A block of this size is split into parts.
      default -> {}
    }
    network.commits.order(random.nextInt(3), 100);
  }

  private void order(Kind kind) {
    network.commits.order(kind);
    network.updateIntruders();
  }

  /** Replaces the revocation list, which admits the other nodes again. */
  private void revokeSome() {
    chain.revoke(
        network.simulation.nodes().stream()
            .filter(node -> node.org().equals(ORG1) && !node.name().equals("leader1"))
            .filter(node -> random.nextInt(network.intruders.contains(node) ? 2 : 5) == 0)
            .map(SimulatedNode::name)
            .toList());
    network.commits.order();
    network.updateIntruders();
  }

  private void admitEveryNode() {
    chain.revoke(List.of());
    order(chain.hasMember(ORG2) ? Kind.TRANSACTIONS : Kind.ADDED_ORGANIZATION);
  }

  /** The removed orderer signs one more block, which the intruders push while they still can. */
  private void replaceOrderer() {
    KeylessBlock last = KeylessBlock.parse(network.block(chain.newest())).orElseThrow();
    OrgId removed = network.currentOrderer();
    chain.add(Kind.ORDERER_CHANGE, BlockContent.random(0));
    network.push(
        chain.newest() + 1, network.nextBlockBy(removed, last.lastConfiguration(), Bytes.EMPTY));
    network.commits.order();
    network.updateIntruders();
  }

  // ---- the writer

  /** Publishes one block at a time, and the same block again if the store has failed. */
  private void publishNext(Followed source) {
    FollowedMember member = source.member;
    long number = member.store.height();
    if (!source.node().isRunning()
        || !member.run().started().isDone()
        || number >= chain.completeHeight()) {
      network.simulation.plan(PUBLISH_INTERVAL, () -> publishNext(source));
      return;
    }
    awaitPublished(source, source.node().starts(), publish(member, number, network.block(number)));
  }

  private void awaitPublished(Followed source, int process, CompletableFuture<Void> result) {
    if (result.isCompletedExceptionally()
        && !result.exceptionNow().toString().contains(FollowedMember.STORE_FAILURE)) {
      network.report(PUBLISHES_VALID, result.exceptionNow().toString());
    }
    boolean isOver = result.isDone() || source.node().starts() != process;
    network.simulation.plan(
        PUBLISH_INTERVAL,
        isOver ? () -> publishNext(source) : () -> awaitPublished(source, process, result));
  }

  private static CompletableFuture<Void> publish(FollowedMember member, long number, Bytes block) {
    try {
      return member.publish(number, block).toCompletableFuture();
    } catch (IllegalArgumentException | CompletionException refused) {
      return CompletableFuture.failedFuture(refused);
    }
  }

  private void requireRefusal(Followed source, long number, Bytes block) {
    CompletableFuture<Void> result = publish(source.member, number, block);
    boolean isRefused =
        result.isCompletedExceptionally()
            && result.exceptionNow() instanceof IllegalArgumentException;
    network.require(isRefused, PUBLISHES_VALID, "does not refuse block " + number);
  }

  // ---- faults

  private void disturb() {
    Followed followed = oneOf(network.followed);
    SimulatedCommitter full = oneOf(network.full);
    Duration length = Duration.ofSeconds(1 + random.nextInt(10));
    switch (random.nextInt(16)) {
      case 0 -> followed.start();
      case 1 -> crash(followed.node(), followed::start);
      case 2, 3 -> followed.member.isStoreFailing = !followed.member.isStoreFailing;
      case 4 -> followed.member.isConsumerFailing = !followed.member.isConsumerFailing;
      case 5 -> whileRunning(followed, () -> followed.member.run().consumers().block(length));
      case 6 -> whileRunning(followed, () -> followed.member.run().loop().block(length));
      case 7 -> crash(full.node(), () -> network.commits.start(full)).run();
      case 8 -> crash(full.node(), () -> network.commits.start(full));
      case 9 -> repairs.add(full.disk().fill(oneOf(List.of(Failure.values())), 1, () -> {}));
      case 10 -> full.hangDisk(length, () -> {});
      case 11 -> full.slowDownConsumer(length, () -> {});
      case 12 -> joinFollowed();
      case 13 -> joinAnyKind();
      default -> {}
    }
  }

  private static void whileRunning(Followed at, Runnable action) {
    if (at.node().isRunning()) {
      action.run();
    }
  }

  /** Kills a node until the end of the round, or until the returned action runs. */
  private Runnable crash(SimulatedNode node, Runnable start) {
    node.kill();
    repairs.add(() -> {
      if (!node.isRunning()) {
        start.run();
      }
    });
    return repairs.getLast();
  }

  private void joinAnyKind() {
    if (random.nextBoolean()) {
      joinFollowed();
      return;
    }
    SimulatedCommitter late = network.addFull(nextName("full"), oneOf(List.of(ORG1, ORG2)));
    if (random.nextBoolean()) {
      late.replaceDisk();
    }
    network.commits.start(late);
  }

  /** Adds a node with any policy, either join block, and perhaps that block in its store. */
  private void joinFollowed() {
    Followed late = network.addFollowed(nextName("followed"), oneOf(List.of(ORG1, ORG2)));
    if (network.isAdmitted(late.node()) && random.nextInt(4) != 0) {
      late.joinBlock = chain.configurations().lastKey();
    }
    if (late.joinBlock > 0 && random.nextBoolean()) {
      late.store(late.joinBlock, late.joinBlock);
    }
    late.gaps =
        switch (random.nextInt(3)) {
          case 0 -> GapPolicy.waitForEveryBlock();
          case 1 -> GapPolicy.startAt(1 + random.nextLong(chain.newest()));
          default -> late.invariants.skipping();
        };
    late.start();
  }

  // ---- the end of a round

  private void recover() {
    repairs.forEach(Runnable::run);
    repairs.clear();
    network.followed.stream()
        .filter(each -> each.node().name().startsWith("leader"))
        .forEach(MixedScenario::repair);
    order(Kind.TRANSACTIONS);
    network.followed.forEach(each -> awaitCause(each, obstaclesOf(each)));
    network.followed.forEach(MixedScenario::repair);
    for (Followed each : network.followed) {
      if (lacksHistory(each) && network.isAdmitted(each.node())) {
        awaitCause(each, List.of("startAt"));
        each.gaps = GapPolicy.startAt(each.joinBlock + 1);
        each.start();
      }
    }
    network.awaitComplete(UNTIL_COMPLETE);
    network.checkPeers();
    for (Followed each : network.followed) {
      if (network.isAdmitted(each.node())) {
        network.require(each.member.waiting().isEmpty(), TRUE_CAUSE, each.toString());
        network.require(
            each.member.config().equals(chain.configurations().lastEntry().getValue()),
            CommitInvariants.RIGHT_CONFIGURATION,
            each.toString());
      }
    }
  }

  private static void repair(Followed at) {
    at.member.isStoreFailing = false;
    at.member.isConsumerFailing = false;
  }

  /** Returns whether the consumer needs an old block that its node cannot get or cannot verify. */
  private boolean lacksHistory(Followed at) {
    long next = at.invariants.next();
    if (next > at.joinBlock) {
      return false;
    }
    return next < at.member.store.height()
        ? at.gaps.requiredFrom() != BlockNumbers.HIGHEST && at.member.store.read(next).isEmpty()
        : !KeylessBlock.parse(network.block(next))
            .orElseThrow()
            .orderer()
            .equals(chain.joinBlock(at.joinBlock).config().ordererOrgs().getFirst().org());
  }

  /**
   * Returns a phrase for each obstacle, of which the channel must name one. The list is empty if
   * the channel has no obstacle, or may not know of it.
   */
  private List<String> obstaclesOf(Followed at) {
    List<String> faults = new ArrayList<>();
    if (at.member.isStoreFailing) {
      faults.add(FollowedMember.STORE_FAILURE);
    }
    if (at.member.isConsumerFailing) {
      faults.add(FollowedMember.CONSUMER_FAILURE);
    }
    String exclusion = at.node().org().equals(ORG1) ? "revoked" : "removed";
    if (!network.isAdmitted(at.node())) {
      boolean knows =
          !chain.admits(Math.max(at.joinBlock, at.member.store.height() - 1), at.node());
      return knows && !at.member.isStoreFailing ? List.of(exclusion) : List.of();
    }
    if (!faults.isEmpty() && at.member.isStoreFailing) {
      faults.add(exclusion); // The node may be stuck at an update that has since been undone.
    }
    if (!faults.isEmpty() && lacksHistory(at)) {
      faults.add("startAt");
    }
    return faults;
  }

  private void awaitCause(Followed at, List<String> phrases) {
    network.await(
        TRUE_CAUSE,
        UNTIL_NAMED,
        () -> phrases.isEmpty() || phrases.stream().anyMatch(at.member.waiting()::contains),
        () -> at + " does not name " + phrases);
    network.require(!at.member.waiting().contains("fork"), TRUE_CAUSE, at.toString());
  }

  private void refuseUnauthorizedUpdate() {
    long number = chain.newest() + 1;
    if (writer != null) {
      Bytes data = BlockContent.random(MAX_BLOCK_BYTES).data(number);
      requireRefusal(
          writer,
          number,
          network.nextBlockBy(network.currentOrderer(), chain.configurations().lastKey(), data));
    }
    order(Kind.UNAUTHORIZED_UPDATE);
    if (writer != null) {
      requireRefusal(writer, number, network.block(number));
    }
    network.push(number, network.block(number));
    network.await(
        CommitInvariants.PROVEN_CONFIGURATION,
        UNTIL_COMPLETE,
        () -> unrefusing().isEmpty(),
        () -> unrefusing() + " do not refuse the update");
  }

  private List<String> unrefusing() {
    return Stream.concat(
            network.full.stream()
                .filter(each ->
                    !(each.channel().orElseThrow().snapshot().failure().orElse(null)
                        instanceof RefusedBlockException))
                .map(each -> each.node().name()),
            network.followed.stream()
                .filter(each -> !each.member.waiting().contains("rejected"))
                .map(Followed::toString))
        .toList();
  }

  private <T> T oneOf(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
