// SPDX-License-Identifier: Apache-2.0
package course.hexagon;

import course.EndlessLoops;
import detector.domain.HeartbeatDetector;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Checks exercise 10, part 1. */
@ExtendWith(EndlessLoops.class)
class PortsTest {

  @Test
  void domainIsPureAndBehavesLikeTheTangledDetector() {
    new StudentCode().assertPureDomain();
    for (int size = 2; size <= 8; size++) {
      List<String> peers = IntStream.rangeClosed(1, size).mapToObj(i -> "peer" + i).toList();
      Comparison.run(size, peers, (clock, network) -> new HeartbeatDetector(peers, clock, network));
    }
  }
}
