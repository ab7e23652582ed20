// SPDX-License-Identifier: Apache-2.0
package course.hexagon;

import static org.assertj.core.api.Assertions.assertThat;

import course.EndlessLoops;
import detector.DetectorTest;
import detector.domain.Clock;
import detector.domain.Detector;
import detector.domain.Network;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Checks exercise 10, part 2. */
@ExtendWith(EndlessLoops.class)
class VirtualTimeTest {

  private static final AtomicBoolean HAS_CREATED = new AtomicBoolean();

  static class WithVariant extends DetectorTest {
    @Override
    protected Detector create(List<String> peers, Clock clock, Network network) {
      HAS_CREATED.set(true);
      return new VariantDetector(peers, clock, network);
    }
  }

  @Test
  void testsFindEveryPlantedBug() {
    new StudentCode()
        .assertAvoids(DetectorTest.class, "a test in virtual time", Technology.values());
    Variant.assertPass(DetectorTest.class, "DetectorTest");
    Queues.assertDeliver();
    Variant.assertPass(
        WithVariant.class, "DetectorTest with a detector that behaves as the Javadoc says");
    assertThat(HAS_CREATED.get())
        .withFailMessage(
            "your tests must get their detectors from create, where the check plants its bugs")
        .isTrue();
    Variant.assertDistinguished(
        WithVariant.class,
        "a detector",
        Set.of(Variant.CORRECT),
        Variant.DETECTOR_BUGS,
        "; a test for that is missing, or it does not get its detector from create");
  }
}
