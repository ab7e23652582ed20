// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.commit;

import dev.hearsay.domain.config.OrderingService;
import dev.hearsay.domain.config.OrderingService.Orderer;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.port.DeliveryEnd;
import dev.hearsay.domain.port.OrdererClient;
import dev.hearsay.domain.time.Progress;
import dev.hearsay.testkit.crypto.KeylessBlockFormat;
import dev.hearsay.testkit.memory.MemoryOrderer;
import dev.hearsay.testkit.memory.MemoryOrderers;
import dev.hearsay.testkit.simulation.Simulation;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;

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
  private long height;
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

  /** Limits the rate at which each delivery receives large blocks. */
  void limitRate(long limit) {
    bytesPerSecond = limit;
  }

  /** Returns the size of all blocks, and parts of blocks, that have reached the node. */
  long sentBytes() {
    return sentBytes;
  }

  /** Carries a block to the node in steps, for as long as {@code onProgress} returns true. */
  void transfer(int bytes, BooleanSupplier onProgress, Runnable onEnd) {
    if (bytesPerSecond == 0 || bytes <= Progress.STEP_BYTES) {
      sentBytes += bytes;
      onEnd.run();
      return;
    }

    simulation.plan(
        Duration.ofSeconds(Progress.STEP_BYTES).dividedBy(bytesPerSecond),
        () -> {
          if (onProgress.getAsBoolean()) {
            sentBytes += Progress.STEP_BYTES;
            transfer(bytes - Progress.STEP_BYTES, onProgress, onEnd);
          }
        });
  }

  HungOrderer hung() {
    return chain.hungOrderer();
  }

  boolean areServing() {
    return outages == 0 && silences == 0 && chain.hasMember(org);
  }

  private void restrictAccess() {
    for (MemoryOrderer orderer : orderers.values()) {
      if (outages > 0) {
        orderer.stop();
      } else if (silences > 0) {
        orderer.stopAt(silentFrom);
      } else if (chain.hasMember(org)) {
        orderer.recover();
      } else {
        orderer.fail(DeliveryEnd.FORBIDDEN);
      }
    }
  }

  OrdererClient newClient() {
    return new SimulatedConnections(
        simulation,
        service.newClient(),
        orderer -> outages == 0 && !hung().isAt(orderer),
        chain::firewallResets);
  }
}
