// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DialQueueTest {

  private final List<String> started = new ArrayList<>();

  /** One dial at a time; two may wait. */
  private final DialQueue<String> queue =
      new DialQueue<>(
          ConnectionSettings.defaults()
              .dialing()
              .with(dialing -> {
                dialing.concurrent = 1;
                dialing.waiting = 2;
              }),
          started::add);

  @Test
  void dialsStartInOrderWhenEarlierOnesHaveEnded() {
    queue.submit("a");
    queue.submit("b");
    queue.submit("c");
    assertThat(started).containsExactly("a");

    queue.ended("a");

    assertThat(started).containsExactly("a", "b");
  }

  @Test
  void dialThatRunsOrWaitsIsNotStartedAgain() {
    queue.submit("a");
    queue.submit("b");

    assertThat(queue.submit("a")).isTrue();
    assertThat(queue.submit("b")).isTrue();
    queue.ended("a");
    queue.ended("b");

    assertThat(started).containsExactly("a", "b");
  }

  @Test
  void dialIsRejectedIfTooManyWait() {
    assertThat(List.of(queue.submit("a"), queue.submit("b"), queue.submit("c"))).containsOnly(true);

    assertThat(queue.submit("d")).isFalse();
  }

  @Test
  void onlyADialThatHasNotStartedCanBeWithdrawn() {
    queue.submit("a");
    queue.submit("b");
    queue.submit("c");

    assertThat(queue.withdraw("a")).isFalse();
    assertThat(queue.withdraw("b")).isTrue();
    queue.ended("a");

    assertThat(started).containsExactly("a", "c");
  }

  @Test
  void nothingStartsAfterAStop() {
    queue.submit("a");
    queue.submit("b");

    queue.stop();
    queue.ended("a");

    assertThat(queue.submit("c")).isFalse();
    assertThat(started).containsExactly("a");
  }
}
