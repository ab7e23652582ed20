// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.memory;

import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.testkit.contracts.CommRecorder;
import dev.hearsay.testkit.contracts.CommStation;
import java.time.Duration;

/** Starts transports in a {@link MemoryNetwork}, each at port 7051 of the host with its name. */
public final class Stations {

  private Stations() {}

  public static CommStation started(MemoryNetwork network, String name) {
    return started(network, name, new CommRecorder());
  }

  /** Starts a station that hardly waits for a report, because only the test advances the time. */
  public static CommStation startedInVirtualTime(MemoryNetwork network, String name) {
    return started(network, name, new CommRecorder(Duration.ofMillis(1)));
  }

  private static CommStation started(MemoryNetwork network, String name, CommRecorder recorder) {
    Endpoint endpoint = Endpoint.of(name, 7051);
    return new CommStation(network.join(name, endpoint), recorder, () -> endpoint).start();
  }
}
