// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.commit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.message.Rejection;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Nodes that cannot keep up with large blocks get slower, but send each block only once. */
@Tag("slow")
class OverloadTest {

  /** The second column is the size of all blocks, multiplied by the number of followers. */
  @ParameterizedTest
  @CsvSource({"OVERLOAD, 360", "SLOW_FOLLOWER, 600", "SLOW_DISKS, 300", "ONE_SLOW_DISK, 450"})
  void eachFollowerIsSentAboutOneCopyAndNoQueueOverflows(RecoveryScenario scenario, int megabytes) {
    RecoveryRun run = scenario.run(1);

    assertThat(run.bytesSent() / (megabytes * 1e6)).isBetween(1.0, 1.05);
    assertThat(run.rejections())
        .doesNotContainKeys(Rejection.LANE_FULL, Rejection.INCOMPLETE_BLOCK);
  }
}
