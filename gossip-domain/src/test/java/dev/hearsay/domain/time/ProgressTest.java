// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.domain.time;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.testing.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProgressTest {

  private final VirtualTime time = new VirtualTime();
  private final Progress progress = new Progress();
  private final long requestNanos = time.now().elapsedNanos();

  private void receive(int seconds, int bytesPerSecond) {
    for (int i = 0; i < seconds; i++) {
      time.advance(Duration.ofSeconds(1));
      progress.advance(bytesPerSecond, time.now());
    }
  }

  private boolean isArriving() {
    return progress.isArriving(time.now());
  }

  private boolean mayCarryResponse() {
    return progress.mayCarryResponse(requestNanos, time.now());
  }

  @Test
  void smallMessagesAreNoProgress() {
    progress.complete(time.now());

    assertThat(progress.hasStarted()).isFalse();
    assertThat(isArriving()).isFalse();
  }

  @Test
  void transferAtTheMinimumRateKeepsUp() {
    receive(3_600, 15_625);

    assertThat(isArriving()).isTrue();
    assertThat(progress.provenNanos()).isEqualTo(time.now().elapsedNanos());
  }

  @Test
  void trickleFallsBehind() {
    receive(40, 5_000);

    assertThat(isArriving()).isFalse();
    assertThat(time.now().since(progress.provenNanos())).isGreaterThan(Duration.ofSeconds(25));
  }

  @Test
  void burstDoesNotExcuseALaterStall() {
    receive(2, 40_000_000);

    time.advance(Duration.ofSeconds(9));
    assertThat(isArriving()).isTrue();
    time.advance(Duration.ofSeconds(1));
    assertThat(isArriving()).isFalse();
  }

  @Test
  void nextMessageIsAwaitedForAFewReportIntervals() {
    receive(60, 100_000);
    progress.complete(time.now());

    time.advance(Duration.ofSeconds(3));
    assertThat(mayCarryResponse()).isTrue();
    time.advance(Duration.ofSeconds(1));
    assertThat(mayCarryResponse()).isFalse();
  }

  @Test
  void responseMayBeTheFirstOrSecondLargeMessageButNotTheThird() {
    List<Boolean> answers = new ArrayList<>();
    for (int message = 0; message < 3; message++) {
      receive(30, 100_000);
      answers.add(mayCarryResponse());
      progress.complete(time.now());
    }

    assertThat(answers).containsExactly(true, true, false);
  }

  @Test
  void requestWaitsNoLongerThanTheLargestBlockTakesOnASlowLink() {
    receive(838, 20_000);
    assertThat(mayCarryResponse()).isTrue();

    receive(1, 20_000);
    assertThat(mayCarryResponse()).isFalse();
  }
}
