// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.parts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.time.Now;
import java.time.Instant;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The deadlines of a block with a longest gap of 5 s. All times are in milliseconds. */
final class DeadlinesTest {

  private static final Layout LAYOUT = new Layout(8_000_000, 8, 4);

  private final Deadlines block = new Deadlines(LAYOUT, at(0));

  @ParameterizedTest
  @CsvSource({"false, 500, 700", "false, 800, 850", "true, 500, 900", "true, 1800, 1900"})
  void silentOrSlowSharesAreLateRelativeToTheBaseline(boolean inStream, int lastPart, int late) {
    block.halfOfSharesArrived(at(500));
    block.partArrived(1_000, at(lastPart));

    assertThat(firstTime(now -> block.isLate(inStream, now))).isEqualTo(late);
  }

  @Test
  void requestsBackOffOnlyOnceThereIsABaseline() {
    block.requested(at(100));
    assertThat(firstTime(now -> block.isLate(false, now))).isEqualTo(5_100);

    block.halfOfSharesArrived(at(500));
    block.requested(at(700));
    assertThat(firstTime(now -> block.isLate(false, now))).isEqualTo(1_500);
  }

  @Test
  void partOfAnEarlierBlockPostponesTheRequestAndTheExpiration() {
    block.halfOfSharesArrived(at(500));
    block.partOfEarlierBlockArrived(new Deadlines(LAYOUT, at(0)), 1_000, at(600));

    assertThat(firstTime(now -> block.isLate(false, now))).isEqualTo(800);
    assertThat(firstTime(block::hasExpired)).isEqualTo(15_008);
  }

  private static int firstTime(Predicate<Now> holds) {
    return IntStream.range(0, 20_000).filter(time -> holds.test(at(time))).findFirst().orElse(-1);
  }

  private static Now at(int millis) {
    return new Now(millis * 1_000_000L, Instant.EPOCH);
  }
}
