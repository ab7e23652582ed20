// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.memory;

import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.port.Comm;
import dev.hearsay.testkit.contracts.CommContract;
import dev.hearsay.testkit.contracts.CommStation;

/** The transport in memory, without latency. */
class MemoryCommTest extends CommContract {

  private static final int LARGEST = 9 * 1024 * 1024;

  private final MemoryNetwork network = new MemoryNetwork(Delivery.immediate());

  MemoryCommTest() {
    network.limitMessages(LARGEST);
  }

  @Override
  protected CommStation newStation(String name) {
    Endpoint endpoint = Endpoint.of(name, 7051);
    return station(network.join(name, endpoint), endpoint);
  }

  @Override
  protected CommStation rivalOf(CommStation running) {
    return station(network.join("rival", running.endpoint()), running.endpoint());
  }

  CommStation station(Comm comm, Endpoint endpoint) {
    return CommStation.of(comm, () -> endpoint);
  }

  /** Without latency, a message arrives in one piece. */
  @Override
  protected boolean reportsProgress() {
    return false;
  }

  @Override
  protected int largestMessage() {
    return LARGEST;
  }

  @Override
  protected Endpoint nobody() {
    return Endpoint.of("nobody", 7051);
  }
}
