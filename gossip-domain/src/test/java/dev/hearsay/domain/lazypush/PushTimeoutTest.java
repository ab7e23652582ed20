// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.lazypush;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class PushTimeoutTest {

  private final PushTimeout timeout = new PushTimeout();

  private void learn(int times, long... delays) {
    for (int i = 0; i < times; i++) {
      for (long delay : delays) {
        timeout.learn(Duration.ofMillis(delay));
      }
    }
  }

  @Test
  void waits50MillisecondsUntilItHasSeenAPush() {
    assertThat(timeout.get()).isEqualTo(Duration.ofMillis(50));
    learn(1, 20);
    assertThat(timeout.get()).isEqualTo(Duration.ofMillis(60));
  }

  @Test
  void approachesTheUsualDelayIfItIsAlwaysTheSame() {
    learn(50, 30);

    assertThat(timeout.get()).isBetween(Duration.ofMillis(30), Duration.ofMillis(31));
  }

  @Test
  void isLongerTheMoreDelaysDiffer() {
    learn(50, 10, 50);

    assertThat(timeout.get()).isGreaterThan(Duration.ofMillis(70));
  }

  @Test
  void isNeverShorterThanFiveMilliseconds() {
    learn(50, 0);

    assertThat(timeout.get()).isEqualTo(Duration.ofMillis(5));
  }

  @Test
  void pushOfAPeerThatWasStoppedTeachesNothing() {
    learn(1, 20);
    learn(10, 600_000);

    assertThat(timeout.get()).isEqualTo(Duration.ofMillis(60));
  }

  @Test
  void isNeverLongerThanHalfASecond() {
    learn(10, 10, 499);

    assertThat(timeout.get()).isEqualTo(Duration.ofMillis(500));
  }
}
