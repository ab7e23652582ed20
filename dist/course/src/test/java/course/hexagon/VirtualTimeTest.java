// SPDX-License-Identifier: Apache-2.0
package course.hexagon;

import course.EndlessLoops;
import detector.DetectorTest;
import detector.domain.Clock;
import detector.domain.Detector;
import detector.domain.Network;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Checks exercise 10, part 2, which builds on part 1. */
@ExtendWith(EndlessLoops.class)
class VirtualTimeTest {

  static class WithVariant extends DetectorTest {
    @Override
    protected Detector create(List<String> peers, Clock clock, Network network) {
      return new VariantDetector(peers, clock, network);
    }
  }

  @Test
  void testsFindEveryPlantedBug() {
    StudentCode code = new StudentCode();
    code.assertPureTest(DetectorTest.class);
    Variant.assertPass(DetectorTest.class, "DetectorTest");
    PortsTest.assertSolved(code);
    Queues.assertDeliver();
    Variant.assertDistinguished(
        WithVariant.class, "a detector", Set.of(Variant.CORRECT), Variant.DETECTOR_BUGS);
  }
}
