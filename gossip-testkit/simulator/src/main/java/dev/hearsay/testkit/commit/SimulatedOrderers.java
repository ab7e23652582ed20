// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.commit;

import dev.hearsay.domain.config.OrderingService;
import dev.hearsay.domain.config.OrderingService.Orderer;
import dev.hearsay.domain.event.DeliveryEnd;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.port.OrdererClient;
import dev.hearsay.domain.time.Progress;
import dev.hearsay.testkit.crypto.KeylessBlockFormat;
import dev.hearsay.testkit.memory.MemoryOrderer;
import dev.hearsay.testkit.memory.MemoryOrderers;
import dev.hearsay.testkit.simulation.Simulation;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The orderers of an {@link OrderedChain}, as one organization sees them. Like Fabric's orderers,
 * they serve any block to an organization that is a member now, and no block to any other.
 */
final class SimulatedOrderers {

  private static final Duration LATENCY = Duration.ofMillis(5);

  private static final Duration REMOVAL_DELAY = Duration.ofMillis(100);

  private final Simulation simulation;
  private final OrderedChain chain;
  private final OrgId org;
  private final MemoryOrderers service;
  private final Map<Endpoint, MemoryOrderer> orderers = new LinkedHashMap<>();

  /** The height at which each lagging orderer has stopped. */
  private final Map<Endpoint, Integer> lagging = new HashMap<>();

  private long height;
  private int packetLosses;
  private int outages;
  private int silences;
  private int silentFrom;
  private long bytesPerSecond;
  private long sentBytes;

  SimulatedOrderers(Simulation simulation, OrderedChain chain, OrgId org) {
    this.simulation = simulation;
    this.chain = chain;
    this.org = org;
    this.service = new MemoryOrderers((transit, action) -> simulation.plan(LATENCY, action));
    update();
  }

  /** Takes over the chain's new blocks. */
  void update() {
    for (; height <= chain.newest(); height++) {
      Bytes block = chain.block(height).orElseThrow();
      for (Orderer orderer :
          new KeylessBlockFormat().orderingService(block).orElse(OrderingService.NONE).orderers()) {
        orderers.computeIfAbsent(orderer.endpoint(), endpoint -> service.add(endpoint.host()));
      }
      service.append(chain.channel(), block);
    }
    // A removed organization may still receive the block that removes it.
    simulation.plan(chain.hasMember(org) ? Duration.ZERO : REMOVAL_DELAY, this::restrictAccess);
  }

  /** Makes all orderers unreachable until the returned action runs. */
  Runnable stop() {
    outages++;
    restrictAccess();
    return () -> {
      outages--;
      restrictAccess();
    };
  }

  /** Withholds new blocks, without closing any connection, until the returned action runs. */
  Runnable silence() {
    silentFrom = silences++ == 0 ? (int) height : silentFrom;
    restrictAccess();
    return () -> {
      silences--;
      restrictAccess();
    };
  }

  /** Keeps one orderer from getting new blocks until the returned action runs. It still answers. */
  Runnable lag(Endpoint orderer) {
    lagging.putIfAbsent(orderer, (int) height);
    restrictAccess();
    return () -> {
      lagging.remove(orderer);
      restrictAccess();
    };
  }

  /** Drops all packets between the node and the orderers until the returned action runs. */
  Runnable losePackets() {
    packetLosses++;
    return () -> packetLosses--;
  }

  boolean isLosingPackets() {
    return packetLosses > 0;
  }

  /** Returns whether an orderer would accept a new connection. */
  boolean isReachable(Endpoint orderer) {
    return outages == 0 && !isLosingPackets() && !chain.hungOrderer().isAt(orderer);
  }

  /** Limits the rate at which each delivery receives large blocks. */
  void limitRate(long limit) {
    bytesPerSecond = limit;
  }

  /** Returns the size of all blocks, and parts of blocks, that have reached the node. */
  long sentBytes() {
    return sentBytes;
  }

  void countSent(int bytes) {
    sentBytes += bytes;
  }

  /** Returns how long a step of a large block takes, or zero if the rate is unlimited. */
  Duration timePerStep() {
    return bytesPerSecond == 0
        ? Duration.ZERO
        : Duration.ofSeconds(Progress.STEP_BYTES).dividedBy(bytesPerSecond);
  }

  boolean areServing() {
    return outages + silences + packetLosses == 0 && lagging.isEmpty() && chain.hasMember(org);
  }

  private void restrictAccess() {
    for (MemoryOrderer orderer : orderers.values()) {
      if (outages > 0) {
        orderer.stop();
      } else if (silences > 0) {
        orderer.stopAt(silentFrom);
      } else if (chain.hasMember(org)) {
        // Recovering would let a lagging orderer send the blocks that it lacks.
        Optional.ofNullable(lagging.get(orderer.endpoint()))
            .ifPresentOrElse(orderer::stopAt, orderer::recover);
      } else {
        orderer.fail(DeliveryEnd.FORBIDDEN);
      }
    }
  }

  OrdererClient newClient() {
    return new SimulatedConnections(simulation, service.newClient(), this, chain);
  }
}
