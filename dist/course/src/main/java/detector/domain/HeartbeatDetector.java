// SPDX-License-Identifier: Apache-2.0
package detector.domain;

import java.util.List;
import java.util.Set;

/** The rules of the failure detector, without any technology. */
public final class HeartbeatDetector implements Detector {

  /** Monitors {@code peers}, which are the names of all other nodes. */
  public HeartbeatDetector(List<String> peers, Clock clock, Network network) {
    // TODO exercise 10, part 1
  }

  @Override
  public void tick() {
    // TODO exercise 10, part 1
  }

  @Override
  public Set<String> suspects() {
    return Set.of(); // TODO exercise 10, part 1
  }
}
