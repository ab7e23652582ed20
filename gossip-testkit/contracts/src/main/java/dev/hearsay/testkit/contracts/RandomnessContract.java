// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.domain.port.Randomness;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Contract tests for {@link Randomness}: numbers are uniformly distributed, streams are
 * independent, and a seeded source produces the same numbers in every run.
 *
 * <p>For a correct source, the statistical tests fail less than once in 10<sup>15</sup> runs.
 */
@ExtendWith(FailFast.class)
public abstract class RandomnessContract {

  private static final int DRAWS = 6_000;

  /**
   * Creates a fresh stream of random numbers. A seeded source must use the same seed on every call.
   */
  protected abstract Randomness randomness();

  /**
   * Returns whether every stream from {@link #randomness()} produces the same numbers. The default
   * is true. If this method returns false, each stream must produce different numbers.
   */
  protected boolean isReproducible() {
    return true;
  }

  // ---- numbers ---------------------------------------------------------------------------------

  @Test
  void numbersStayBelowTheirBound() {
    Randomness randomness = randomness();

    for (int bound : List.of(1, 2, 3, 7, 64, 1_000, 1 << 30, (1 << 30) + 1, Integer.MAX_VALUE)) {
      for (int i = 0; i < 100; i++) {
        assertThat(randomness.nextInt(bound)).isBetween(0, bound - 1);
      }
    }
  }

  @Test
  void nonPositiveBoundIsRejected() {
    for (int bound : List.of(0, -1, Integer.MIN_VALUE)) {
      assertThatThrownBy(() -> randomness().nextInt(bound))
          .isInstanceOf(IllegalArgumentException.class);
    }
  }

  @Test
  void allNumbersBelowABoundAreEquallyLikely() {
    Randomness randomness = randomness();

    assertUniform(6, Stream.generate(() -> randomness.nextInt(6)).limit(DRAWS).toList());
  }

  @Test
  void bothHalvesOfALongAreRandom() {
    assertThat(distinctIn1000Draws(bits -> bits >>> 32)).isGreaterThan(990);
    assertThat(distinctIn1000Draws(bits -> bits & 0xFFFF_FFFFL)).isGreaterThan(990);
  }

  private long distinctIn1000Draws(LongUnaryOperator half) {
    Randomness randomness = randomness();
    return Stream.generate(randomness::nextLong)
        .limit(1_000)
        .map(bits -> half.applyAsLong(bits))
        .distinct()
        .count();
  }

  // ---- streams ---------------------------------------------------------------------------------

  @Test
  void streamsRepeatOnlyIfTheyAreReproducible() {
    assertThat(draws(randomness()).equals(draws(randomness()))).isEqualTo(isReproducible());
    assertThat(draws(randomness().fork("push")).equals(draws(randomness().fork("push"))))
        .isEqualTo(isReproducible());
  }

  @Test
  void differentLabelsGiveDifferentStreams() {
    Randomness parent = randomness();

    List<List<Long>> streams =
        Stream.of(
                parent.fork("push"),
                parent.fork("pull"),
                parent.fork("pusH"),
                parent.fork("hsup"),
                parent.fork(""),
                parent.fork("push").fork("pull"),
                parent)
            .map(RandomnessContract::draws)
            .toList();

    assertThat(streams.stream().flatMap(List::stream)).doesNotHaveDuplicates();
  }

  @Test
  void drawsFromOneForkDoNotChangeAnother() {
    Randomness parent = randomness();
    parent.nextLong();
    parent.fork("push").nextLong();
    List<Long> draws = draws(parent.fork("pull"));

    assertThat(draws.equals(draws(randomness().fork("pull")))).isEqualTo(isReproducible());
  }

  @Test
  void forkDoesNotAffectItsParent() {
    Randomness parent = randomness();
    parent.fork("child").nextLong();

    assertThat(draws(parent).equals(draws(randomness()))).isEqualTo(isReproducible());
  }

  private static List<Long> draws(Randomness randomness) {
    return Stream.generate(randomness::nextLong).limit(20).toList();
  }

  // ---- choice ----------------------------------------------------------------------------------

  @Test
  void chosenItemsAreDistinctAndMatchTheFilter() {
    List<Integer> candidates = IntStream.range(0, 100).boxed().toList();

    assertThat(randomness().choose(candidates, 10, n -> n % 2 == 0))
        .hasSize(10)
        .doesNotHaveDuplicates()
        .allMatch(n -> n % 2 == 0);
  }

  @Test
  void chooseClampsTheCountToTheAvailableCandidates() {
    List<Integer> candidates = List.of(1, 2, 3);

    assertThat(randomness().choose(candidates, 10, n -> true))
        .containsExactlyInAnyOrderElementsOf(candidates);
    assertThat(randomness().choose(candidates, 0, n -> true)).isEmpty();
    assertThat(randomness().choose(candidates, -1, n -> true)).isEmpty();
    assertThat(randomness().choose(candidates, 2, n -> false)).isEmpty();
  }

  @Test
  void everyCandidateIsEquallyLikelyAtEachPosition() {
    Randomness randomness = randomness();
    List<Integer> candidates = IntStream.range(0, 6).boxed().toList();
    List<Integer> first = new ArrayList<>();
    List<Integer> second = new ArrayList<>();

    for (int i = 0; i < DRAWS; i++) {
      List<Integer> chosen = randomness.choose(candidates, 2, n -> true);
      first.add(chosen.get(0));
      second.add(chosen.get(1));
    }

    assertUniform(6, first);
    assertUniform(6, second);
  }

  /** Asserts that each count is within nine standard deviations of the mean. */
  private static void assertUniform(int values, List<Integer> drawn) {
    Map<Integer, Integer> counts = new LinkedHashMap<>();
    drawn.forEach(value -> counts.merge(value, 1, Integer::sum));
    double expected = (double) drawn.size() / values;
    double tolerance = 9 * Math.sqrt(expected);

    assertThat(counts).hasSize(values);
    assertThat(counts.values())
        .allSatisfy(
            n -> assertThat((double) n).isBetween(expected - tolerance, expected + tolerance));
  }
}
