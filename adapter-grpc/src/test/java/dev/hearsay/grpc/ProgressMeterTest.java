// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.time.Now;
import dev.hearsay.domain.time.Progress;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProgressMeterTest {
  private static final long NANOS_PER_BYTE_AT_125_KBIT = 64_000;

  private long nanos;

  private Now now() {
    return new Now(nanos, Instant.EPOCH);
  }

  @Test
  void transferAtTheMinimumRateDoesNotStallWithTheLargestFrames() {
    Progress progress = new Progress();
    ProgressMeter meter = new ProgressMeter(bytes -> progress.advance(bytes, now()));
    meter.inboundWireSize(Progress.STEP_BYTES);

    for (int bytes : List.of(Progress.STEP_BYTES - 1, ReceiveWindowTuner.LARGE_FRAME_BYTES)) {
      nanos += bytes * NANOS_PER_BYTE_AT_125_KBIT;
      assertThat(progress.isArriving(now())).isTrue();
      meter.inboundWireSize(bytes);
    }
  }
}
