// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.commit;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Given the same blocks, full nodes and followed channels reach the same verdicts, and share blocks
 * with the same peers.
 */
@Tag("slow")
final class BothKindsTest {

  /** One seed has a leader, and the other has a writer whose store has a hole. */
  @ParameterizedTest
  @ValueSource(longs = {2, 3})
  void randomScenarioViolatesNoInvariant(long seed) {
    MixedScenario.run(seed);
  }

  static LongStream manySeeds() {
    return LongStream.rangeClosed(4, 160);
  }

  @Tag("nightly")
  @ParameterizedTest
  @MethodSource("manySeeds")
  void noRandomScenarioViolatesAnInvariant(long seed) {
    MixedScenario.run(seed);
  }

  @ParameterizedTest
  @EnumSource(names = {"RESTARTED_FOLLOWER", "PARTS_WITH_FROZEN_RELAY"})
  void followedChannelsRecoverAlongsideFullNodes(RecoveryScenario scenario) {
    scenario.runWithFollowedChannels(1);
  }

  @Tag("nightly")
  @ParameterizedTest
  @EnumSource
  void followedChannelsRecoverInEveryScenario(RecoveryScenario scenario) {
    scenario.runWithFollowedChannels(2);
  }
}
