// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DialLimiterTest {

  private static final String ALICE = "alice";
  private static final String BOB = "bob";

  private final DialLimiter limiter = new DialLimiter(2, 5);
  private final List<String> log = new ArrayList<>();

  @Test
  void concurrentDialsAreLimited() {
    submit(ALICE, "a1", "a2", "a3");

    assertThat(log).containsExactly("a1", "a2");
    limiter.onEnd();
    assertThat(log).containsExactly("a1", "a2", "a3");
  }

  @Test
  void nodesTakeTurns() {
    submit(ALICE, "a1", "a2", "a3", "a4", "a5");
    submit(BOB, "b1", "b2");

    endDials(7);

    assertThat(log).containsExactly("a1", "a2", "a3", "b1", "a4", "b2", "a5");
  }

  @Test
  void cancelledDialIsNotStarted() {
    submit(ALICE, "a1", "a2");
    limiter.submit(ALICE, new RecordedDial("a3", false));
    submit(ALICE, "a4");

    limiter.onEnd();

    assertThat(log).containsExactly("a1", "a2", "a3 rejected: canceled before it started", "a4");
  }

  @Test
  void dialIsRejectedWhenTheQueueIsFull() {
    submit(ALICE, "a1", "a2", "a3", "a4", "a5", "a6", "a7", "a8");

    assertThat(log.getLast())
        .isEqualTo("a8 rejected: more than 5 dials are queued in this process");
    endDials(7);
    assertThat(log).endsWith("a3", "a4", "a5", "a6", "a7");
  }

  @Test
  void manyDialsThatEndImmediatelyDoNotOverflowTheStack() {
    DialLimiter many = new DialLimiter(1, 1);
    List<Integer> started = new ArrayList<>();

    for (int i = 0; i < 100_000; i++) {
      int number = i;
      many.submit(
          ALICE,
          new RecordedDial("", true) {
            @Override
            public void start() {
              started.add(number);
              many.onEnd();
            }
          });
    }

    assertThat(started).hasSize(100_000).isSorted();
  }

  private void submit(String node, String... names) {
    for (String name : names) {
      limiter.submit(node, new RecordedDial(name, true));
    }
  }

  private void endDials(int dials) {
    for (int i = 0; i < dials; i++) {
      limiter.onEnd();
    }
  }

  /** A dial that records whether it was started or rejected. */
  private class RecordedDial implements DialLimiter.Dial {
    private final String name;
    private final boolean needed;

    RecordedDial(String name, boolean needed) {
      this.name = name;
      this.needed = needed;
    }

    @Override
    public boolean isNeeded() {
      return needed;
    }

    @Override
    public void start() {
      log.add(name);
    }

    @Override
    public void reject(String reason) {
      log.add(name + " rejected: " + reason);
    }
  }
}
