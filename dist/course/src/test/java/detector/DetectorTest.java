// SPDX-License-Identifier: Apache-2.0
package detector;

import detector.domain.Clock;
import detector.domain.Detector;
import detector.domain.HeartbeatDetector;
import detector.domain.Network;
import java.util.List;

/** Tests the behavior that {@link Detector} specifies, in virtual time. */
public class DetectorTest {

  /** Create every detector with this method, because the check overrides it to plant bugs. */
  protected Detector create(List<String> peers, Clock clock, Network network) {
    return new HeartbeatDetector(peers, clock, network);
  }

  // TODO exercise 10, part 2
}
