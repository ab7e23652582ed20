// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
class ConcurrentChecksTest {
  private static final List<Integer> NUMBERS =
      IntStream.range(0, ConcurrentChecks.MAX_CONCURRENT).boxed().toList();

  @Test
  void nobodyWaitsForTheAnswerOfAnother() throws InterruptedException {
    CountDownLatch asked = new CountDownLatch(NUMBERS.size());

    List<Integer> answers =
        ConcurrentChecks.ask(
            NUMBERS,
            number -> {
              asked.countDown();
              asked.await();
              return number;
            });

    assertThat(answers).isEqualTo(NUMBERS);
  }

  @Test
  void numberOfThoseWhoAreAskedAtOnceIsLimited() throws InterruptedException {
    AtomicInteger asked = new AtomicInteger();
    CountDownLatch all = new CountDownLatch(ConcurrentChecks.MAX_CONCURRENT);

    List<Integer> together =
        ConcurrentChecks.ask(
            IntStream.range(0, 5 * ConcurrentChecks.MAX_CONCURRENT).boxed().toList(),
            number -> {
              int now = asked.incrementAndGet();
              all.countDown();
              all.await();
              asked.decrementAndGet();
              return now;
            });

    assertThat(together).allMatch(now -> now <= ConcurrentChecks.MAX_CONCURRENT);
  }

  @Test
  void thoseAfterAnAnswerThatIsEnoughAreNotWaitedFor() throws InterruptedException {
    CountDownLatch never = new CountDownLatch(1);

    List<Integer> answers =
        ConcurrentChecks.askUntil(
            NUMBERS,
            number -> {
              if (number > 1) {
                never.await();
              }
              return number;
            },
            number -> number == 1);

    assertThat(answers).containsExactly(0, 1);
  }
}
