// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.application.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.hearsay.application.log.RepeatFilter.Suppressed;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RepeatFilterTest {
  private static final Optional<Suppressed> NOTHING_SUPPRESSED = Optional.of(new Suppressed(0, 0));

  private final RepeatFilter<String> filter = new RepeatFilter<>(Duration.ofSeconds(60), 2);

  @Test
  void repeatedSubjectPassesAtDoublingIntervalsAndReportsTheSuppressedCount() {
    assertThat(passAt(0, "a")).isEqualTo(NOTHING_SUPPRESSED);
    assertThat(passAt(1, "a")).isEmpty();
    assertThat(passAt(59, "a")).isEmpty();
    assertThat(passAt(60, "a")).contains(new Suppressed(2, 0));
    assertThat(passAt(179, "a")).isEmpty();
    assertThat(passAt(180, "a")).contains(new Suppressed(1, 0));
    assertThat(passAt(419, "a")).isEmpty();
    assertThat(passAt(420, "a")).contains(new Suppressed(1, 0));
  }

  @Test
  void subjectThatRepeatsForLongPassesOnceInSixtyFourIntervals() {
    List<Long> passes =
        LongStream.range(0, 300)
            .filter(minute -> passAt(60 * minute, "a").isPresent())
            .boxed()
            .toList();

    assertThat(passes).containsExactly(0L, 1L, 3L, 7L, 15L, 31L, 63L, 127L, 191L, 255L);
  }

  @Test
  void quietSubjectPassesAfterTheFirstIntervalAgain() {
    passAt(0, "a");
    passAt(1, "a");
    passAt(60, "a");

    assertThat(passAt(300, "a")).isEqualTo(NOTHING_SUPPRESSED);
    assertThat(passAt(360, "a")).isEqualTo(NOTHING_SUPPRESSED);
  }

  @Test
  void forgottenSubjectPassesAtOnce() {
    passAt(0, "a");
    filter.forget("a");

    assertThat(passAt(1, "a")).isEqualTo(NOTHING_SUPPRESSED);
  }

  @Test
  void subjectsAreIndependent() {
    assertThat(passAt(0, "a")).isEqualTo(NOTHING_SUPPRESSED);
    assertThat(passAt(0, "b")).isEqualTo(NOTHING_SUPPRESSED);
  }

  @Test
  void newSubjectsAreSuppressedWhileTheFilterIsFull() {
    passAt(0, "a");
    passAt(1, "b");

    assertThat(passAt(2, "c")).isEmpty();
    assertThat(passAt(3, "d")).isEmpty();
    assertThat(passAt(60, "a")).contains(new Suppressed(0, 2));
  }

  @Test
  void oldestSubjectIsReplacedAfterItsIntervalAndItsCountIsKept() {
    passAt(0, "a");
    passAt(1, "b");
    passAt(2, "a");

    assertThat(passAt(60, "c")).contains(new Suppressed(0, 1));
    assertThat(passAt(60, "b")).isEmpty();
  }

  @Test
  void emptyFilterIsRejected() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new RepeatFilter<String>(Duration.ofSeconds(1), 0));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new RepeatFilter<String>(Duration.ZERO, 1));
  }

  private Optional<Suppressed> passAt(long seconds, String subject) {
    return filter.tryPass(subject, Duration.ofSeconds(seconds).toNanos());
  }
}
