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
  @CsvSource({"500, 700", "800, 850"})
  void silentOrSlowSharesAreLateRelativeToTheBaseline(int lastPart, int late) {
    block.halfOfSharesArrived(at(500));
    block.partArrived(1_000, at(lastPart));

    assertThat(firstTime(block::isLate)).isEqualTo(late);
  }

  @Test
  void requestsBackOffOnlyOnceThereIsABaseline() {
    block.requested(at(100));
    assertThat(firstTime(block::isLate)).isEqualTo(5_100);

    block.halfOfSharesArrived(at(500));
    block.requested(at(700));
    assertThat(firstTime(block::isLate)).as("silent").isEqualTo(1_300);

    block.partArrived(1_000, at(1_200));
    assertThat(firstTime(block::isLate)).as("slow").isEqualTo(1_750);
  }

  @Test
  void partOfAnEarlierBlockPostponesTheRequestAndTheExpiration() {
    block.halfOfSharesArrived(at(500));
    block.partOfEarlierBlockArrived(1_000, at(800));

    assertThat(firstTime(block::isLate)).isEqualTo(1_000);
    assertThat(firstTime(block::hasExpired)).isEqualTo(15_008);
  }

  @Test
  void backlogPostponesEveryDeadline() {
    block.halfOfSharesArrived(at(500));
    block.partArrived(0, at(500));
    block.postpone(at(400).elapsedNanos(), at(1_000));

    assertThat(firstTime(block::isLate)).isEqualTo(1_100);
    assertThat(firstTime(block::hasStalled)).isEqualTo(5_900);
    assertThat(firstTime(block::hasExpired)).isEqualTo(15_400);
  }

  @Test
  void backlogFromBeforeTheBlockWasAnnouncedDoesNotCount() {
    block.postpone(at(3_000).elapsedNanos(), at(100));

    assertThat(firstTime(block::isLate)).isEqualTo(5_100);
    assertThat(firstTime(block::hasExpired)).isEqualTo(15_100);
  }

  private static int firstTime(Predicate<Now> holds) {
    return IntStream.range(0, 20_000).filter(time -> holds.test(at(time))).findFirst().orElse(-1);
  }

  private static Now at(int millis) {
    return new Now(millis * 1_000_000L, Instant.EPOCH);
  }
}
