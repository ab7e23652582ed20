// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.commit;

import static dev.hearsay.testkit.commit.CommittingNetwork.ORG1;

import dev.hearsay.domain.config.OrderingService.Orderer;
import dev.hearsay.domain.election.ElectionSettings;
import dev.hearsay.domain.peer.delivery.DeliverySettings;
import dev.hearsay.domain.peer.delivery.DeliveryView;
import dev.hearsay.peer.delivery.DeliveryClientSettings;
import dev.hearsay.peer.delivery.DeliveryClientSettings.Leadership;
import dev.hearsay.peer.delivery.DeliveryClientSettings.OrdererOverride;
import dev.hearsay.testkit.crypto.KeylessBlockFormat;
import dev.hearsay.testkit.simulation.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A static leader without peers waits for a block, while its link to all orderers fails. */
final class OutageRun {
  private static final Duration TICK = Duration.ofMillis(50);
  private static final Duration LIMIT = Duration.ofMinutes(10);

  /** After this time without a block, a node no longer believes an orderer's height. */
  private static final Duration HEIGHT_LIFETIME = Duration.ofMinutes(5);

  /** How long after its start a node without peers remains unready. */
  private static final Duration WAIT_FOR_PEERS = Duration.ofSeconds(30);

  private static final int SMALL = 1_000;
  private static final int BACKLOG = 20;

  /** When the first outage begins. */
  enum Start {
    BEFORE_CONNECTING(true),
    BEFORE_ANY_ANSWER(true),
    BEFORE_THE_HEIGHT(true),
    IDLE(false),
    EARLY_IN_A_NEW_BLOCK(false),
    LATE_IN_A_NEW_BLOCK(false),
    EARLY_IN_AN_OLD_BLOCK(true),
    LATE_IN_AN_OLD_BLOCK(true);

    private final boolean isCatchingUp;

    Start(boolean isCatchingUp) {
      this.isCatchingUp = isCatchingUp;
    }
  }

  /**
   * One point of the sweep.
   *
   * @param blockTime how long the block takes on a working link
   * @param outages the number of outages, unless the block arrives between two of them
   * @param gap the time between two outages
   */
  record Cell(
      Start start, Duration outage, Duration blockTime, int orderers, int outages, Duration gap) {}

  /**
   * What happened until the block arrived.
   *
   * @param recovery the time from the end of the last outage to the block
   * @param retryPause the part of that time in which the node waited to retry an orderer
   * @param suspicions how often the node reported an orderer for withholding the block
   * @param untilReady the time from the block until the node was ready, not counting its wait for
   *     peers
   */
  record Result(
      int outages,
      Duration recovery,
      Duration retryPause,
      long suspicions,
      boolean wasReadyEarly,
      Duration untilReady) {}

  private final CommittingNetwork network = new CommittingNetwork(false);
  private final Simulation simulation = network.simulation;
  private final SimulatedCommitter leader = network.add("leader1", ORG1);
  private final Cell cell;
  private long awaitedBlock;
  private Duration retryPause = Duration.ZERO;
  private boolean wasReadyEarly;

  private OutageRun(Cell cell) {
    this.cell = cell;
  }

  static Result of(Cell cell) {
    return new OutageRun(cell).run();
  }

  private Result run() {
    limitOrderers();
    runUntilTheOutage();
    int outages = 0;
    Duration recovery;
    do {
      Runnable repair = leader.orderers().losePackets();
      awaitBlock(cell.outage());
      repair.run();
      retryPause = Duration.ZERO;
      recovery = awaitBlock(++outages == cell.outages() ? LIMIT : cell.gap());
    } while (!hasBlock() && outages < cell.outages());
    return new Result(
        outages,
        recovery,
        retryPause,
        delivery().orElseThrow().suspicions(),
        wasReadyEarly,
        awaitReadiness());
  }

  /** The chain lists three orderers, so the surplus ones get the address of the first. */
  private void limitOrderers() {
    List<Orderer> listed =
        network
            .chain
            .block(0)
            .flatMap(new KeylessBlockFormat()::orderingService)
            .orElseThrow()
            .orderers();
    List<OrdererOverride> overrides =
        listed.stream()
            .skip(cell.orderers())
            .map(each ->
                new OrdererOverride(each.endpoint(), listed.getFirst().endpoint(), List.of()))
            .toList();
    leader.configure(
        new DeliveryClientSettings(
            Leadership.STATIC,
            ElectionSettings.defaults(),
            DeliverySettings.defaults(),
            overrides,
            true));
  }

  private void runUntilTheOutage() {
    network.order(1, SMALL);
    if (cell.start().isCatchingUp) {
      orderAwaitedBlock();
      network.order(BACKLOG, SMALL);
      network.start(leader);
    } else {
      network.start(leader);
      simulation.run(Duration.ofSeconds(10));
      orderAwaitedBlock();
    }
    switch (cell.start()) {
      case BEFORE_CONNECTING, IDLE -> {}
      case BEFORE_ANY_ANSWER -> network.await(() -> delivery().isPresent());
      case BEFORE_THE_HEIGHT -> network.await(() -> leader.orderers().sentBytes() > 0);
      case EARLY_IN_A_NEW_BLOCK, EARLY_IN_AN_OLD_BLOCK -> awaitPercentOfBlock(15);
      case LATE_IN_A_NEW_BLOCK, LATE_IN_AN_OLD_BLOCK -> awaitPercentOfBlock(80);
    }
  }

  private void orderAwaitedBlock() {
    leader.orderers().limitRate(blockBytes() * 1_000L / cell.blockTime().toMillis());
    network.order(1, blockBytes());
    awaitedBlock = network.chain.newest();
  }

  /** Slow blocks are larger, so that the link carries at least 100 KB per second. */
  private int blockBytes() {
    return Math.toIntExact(Math.max(1_000_000, cell.blockTime().toMillis() * 100));
  }

  private void awaitPercentOfBlock(long percent) {
    network.await(() -> leader.orderers().sentBytes() >= blockBytes() * percent / 100);
  }

  private Duration awaitBlock(Duration limit) {
    Duration waited = Duration.ZERO;
    for (; !hasBlock() && waited.compareTo(limit) < 0; waited = waited.plus(TICK)) {
      wasReadyEarly |=
          cell.start().isCatchingUp
              && simulation.elapsed().compareTo(HEIGHT_LIFETIME) < 0
              && leader.readinessProblems().isEmpty();
      if (delivery().filter(view -> view.orderer().isNone()).isPresent()) {
        retryPause = retryPause.plus(TICK);
      }
      simulation.run(TICK);
    }
    return waited;
  }

  private Duration awaitReadiness() {
    network.await(() -> simulation.elapsed().compareTo(WAIT_FOR_PEERS) >= 0);
    return network.await(() -> leader.readinessProblems().isEmpty());
  }

  private boolean hasBlock() {
    return leader.disk().height() > awaitedBlock;
  }

  private Optional<DeliveryView> delivery() {
    return leader.channel().flatMap(joined -> joined.snapshot().delivery());
  }
}
