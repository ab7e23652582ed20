// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import static dev.hearsay.bootstrap.interop.ChaosNetwork.CHANNELS;
import static org.awaitility.Awaitility.await;

import dev.hearsay.bootstrap.interop.ChaosNetwork.Node;
import dev.hearsay.domain.id.ChannelId;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Injects faults into a {@link ChaosNetwork} while the size of its blocks changes abruptly. The
 * seed determines the sequence of faults and bursts, but not the timing of the processes or which
 * node leads.
 */
@Tag("chaos")
@EnabledIfEnvironmentVariable(
    named = "CHAOS_SECONDS",
    matches = "\\d+",
    disabledReason = ".ci/fabric runs the chaos test")
class ChaosTest {
  private static final Logger LOG = LoggerFactory.getLogger(ChaosTest.class);

  /** Limits disk use. After this many bytes of blocks, the test continues with a new network. */
  private static final long BYTES_PER_NETWORK = 750_000_000;

  private static final int SMALL_BYTES = 1_000;
  private static final List<Integer> LARGE_BYTES =
      List.of(200_000, 3_000_000, 9_000_000, 9_000_000);

  private enum Fault {
    KILL,
    FREEZE,
    RESTART,
    KILL_WITH_ORDERER,
    FREEZE_ORDERER
  }

  private final Random random =
      new Random(Long.parseLong(System.getenv().getOrDefault("CHAOS_SEED", "1")));

  /** The faults that are still to occur before any fault is repeated. */
  private final List<Fault> faults = new ArrayList<>();

  @FabricTest
  void noNodeExitsAndEveryLedgerEqualsTheOrderers() throws InterruptedException {
    Duration left =
        Duration.ofSeconds(Long.parseLong(System.getenv().getOrDefault("CHAOS_SECONDS", "")));
    LeftoverProcesses.endAll();
    Path folder = NetworkPerClass.emptyFolder("ChaosTest");
    while (left.isPositive()) {
      try (ChaosNetwork network = new ChaosNetwork(FabricPrograms.find().orElseThrow(), folder)) {
        network.start();
        while (left.isPositive() && network.orderedBytes() < BYTES_PER_NETWORK) {
          long startNanos = System.nanoTime();
          injectNextFault(network);
          left = left.minusNanos(System.nanoTime() - startNanos);
        }
        LOG.warn("comparing the ledgers after {} MB of blocks", network.orderedBytes() / 1_000_000);
        network.assertLedgersEqualTheOrderers();
      }
      folder = NetworkPerClass.emptyFolder("ChaosTest");
    }
  }

  private void injectNextFault(ChaosNetwork network) throws InterruptedException {
    if (faults.isEmpty()) {
      Collections.addAll(faults, Fault.values());
      Collections.shuffle(faults, random);
    }
    Fault fault = faults.removeLast();
    ChannelId channel = anyOf(CHANNELS);
    Node member = anyOf(network.membersOf(channel));
    Node victim =
        random.nextBoolean()
            ? network.leadersOf(channel).stream().findFirst().orElse(member)
            : member;
    int seconds = random.nextInt(2, 13);
    // The fault hits while these blocks are in transit.
    network.order(channel, 2, anyOf(LARGE_BYTES));
    network.assertNodesAreRunning();
    LOG.warn("{} for {} s: node {}, channel {}", fault, seconds, victim, channel);
    switch (fault) {
      case KILL -> {
        victim.process().kill();
        orderFor(seconds, network, channel);
        victim.process().start();
      }
      case FREEZE -> {
        victim.process().signal("STOP");
        orderFor(seconds, network, channel);
        victim.process().signal("CONT");
      }
      case RESTART -> {
        victim.process().stop();
        orderFor(seconds, network, channel);
        victim.process().start();
      }
      case KILL_WITH_ORDERER -> {
        network.killOrderer();
        victim.process().kill();
        victim.process().start();
        repeatFor(seconds, network::assertNodesAreRunning);
      }
      case FREEZE_ORDERER -> {
        network.orderer().freeze();
        repeatFor(seconds, network::assertNodesAreRunning);
      }
    }
    network.orderer().restore();
    repeatFor(2, () -> orderSmallBlocks(network));
  }

  /** Orders a run of small blocks and a run of large blocks, and then keeps both channels busy. */
  private void orderFor(int seconds, ChaosNetwork network, ChannelId channel) {
    network.order(channel, random.nextInt(300), SMALL_BYTES);
    network.order(channel, random.nextInt(1, 16), anyOf(LARGE_BYTES));
    repeatFor(seconds, () -> orderSmallBlocks(network));
  }

  private static void orderSmallBlocks(ChaosNetwork network) {
    CHANNELS.forEach(channel -> network.order(channel, 1, SMALL_BYTES));
  }

  private static void repeatFor(int seconds, Runnable action) {
    long endNanos = System.nanoTime() + Duration.ofSeconds(seconds).toNanos();
    await()
        .pollInterval(Duration.ofMillis(200))
        .atMost(Duration.ofMinutes(2))
        .until(() -> {
          action.run();
          return System.nanoTime() - endNanos >= 0;
        });
  }

  private <T> T anyOf(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
