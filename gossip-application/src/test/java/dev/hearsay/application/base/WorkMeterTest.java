// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.base;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.base.WorkMeter.Growth;
import dev.hearsay.application.base.WorkMeter.Reading;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WorkMeterTest {
  private final WorkMeter meter = new WorkMeter("blocks", Duration.ofSeconds(5));

  private Optional<Reading> update(long second, long done) {
    return update(second, done, 10_000);
  }

  private Optional<Reading> update(long second, long done, long total) {
    return meter.update(done, total, new Now(Duration.ofSeconds(second).toNanos(), Instant.EPOCH));
  }

  private String describe() {
    return meter.reading().orElseThrow().describe();
  }

  @Test
  void shortWorkIsNotReported() {
    assertThat(update(0, 0)).isEmpty();
    assertThat(update(4, 40)).isEmpty();

    assertThat(meter.reading()).isEmpty();
  }

  @Test
  void workIsLoggedEveryThirtySecondsWhileItAdvances() {
    assertThat(
            LongStream.range(0, 200).filter(time -> update(time, Math.min(time, 70)).isPresent()))
        .containsExactly(5L, 35L, 65L, 95L);
    assertThat(describe()).isEqualTo("0% (70 of 10000 blocks), no recent progress");
  }

  @Test
  void workThatWasDoneBeforeTheStartDoesNotCountTowardTheRate() {
    update(0, 5_000);
    update(10, 5_100);

    assertThat(describe()).isEqualTo("51% (5100 of 10000 blocks), 10 blocks/s, about 8 min left");
  }

  @Test
  void rateFollowsAChangeWithinAMinute() {
    LongStream.rangeClosed(0, 90).forEach(time -> update(time, 100 * time));
    LongStream.rangeClosed(1, 60).forEach(time -> update(90 + time, 9_000 + time));

    assertThat(meter.reading().orElseThrow().perSecond()).hasValue(1);
  }

  /** Does 10 units of work per second, toward a total that depends on the time. */
  private Reading workUntil(long end, LongUnaryOperator total) {
    LongStream.rangeClosed(0, end)
        .forEach(time -> update(time, 10 * time, total.applyAsLong(time)));
    return meter.reading().orElseThrow();
  }

  /** The total grows by 5 per second, so the work ends at second 400. */
  @ParameterizedTest
  @ValueSource(longs = {30, 60, 89, 90, 209, 210, 300})
  void estimateIsSteadyIfAGrowingTotalIsReportedRarely(long second) {
    Reading reading =
        workUntil(
            second,
            time ->
                2_000
                    + 5
                        * LongStream.of(0, 30, 90, 210)
                            .filter(at -> at <= time)
                            .max()
                            .orElseThrow());

    assertThat(reading.secondsLeft()).hasValue(400 - second);
  }

  @Test
  void workThatDoesNotGainOnItsTotalHasNoEstimate() {
    Reading reading = workUntil(20, time -> 600 + 10 * time);

    assertThat(reading.secondsLeft()).isEmpty();
    assertThat(reading.describe())
        .isEqualTo("200 of 800 blocks, 10 blocks/s, no faster than the total grows");
  }

  @Test
  void totalThatIsCorrectedDuringTheQuietTimeIsNotGrowing() {
    assertThat(workUntil(10, time -> time < 2 ? 100 : 5_000).secondsLeft()).hasValue(490);
  }

  @Test
  void growthIsForgottenAfterItEnds() {
    assertThat(workUntil(90, time -> 2_000 + 5 * Math.min(time, 60)).secondsLeft()).hasValue(140);
  }

  @Test
  void totalThatShrinksIsNotGrowing() {
    assertThat(workUntil(20, time -> time < 20 ? 2_000 + 5 * time : 1_000).secondsLeft())
        .hasValue(80);
  }

  @Test
  void stoppedMeterForgetsItsWork() {
    update(0, 0);
    update(10, 100);

    meter.stop();
    update(20, 200);

    assertThat(meter.reading()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          999 | 1000 | 0.05 | 99% (999 of 1000 blocks), 0.05 blocks/s, about 20 s left
          0 | 36000 | 2.5 | 0% (0 of 36000 blocks), 2.5 blocks/s, about 4 h left
          0 | -1 | 1e17 | 0% (0 of 18446744073709551615 blocks), 100000000000000000 blocks/s, about 3 min left
          """)
  void readingNamesCountsRateAndTime(long done, long total, double rate, String text) {
    assertThat(new Reading(done, total, "blocks", OptionalDouble.of(rate), Growth.NONE).describe())
        .isEqualTo(text);
  }
}
