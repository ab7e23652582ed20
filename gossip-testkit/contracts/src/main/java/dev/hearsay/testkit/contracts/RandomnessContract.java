// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.domain.port.Randomness;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Contract tests for {@link Randomness}: numbers are uniformly distributed, streams are
 * independent, and a seeded source produces the same numbers in every run.
 *
 * <p>For a correct source, the statistical tests fail less than once in 10<sup>15</sup> runs.
 */
@ExtendWith({FailFast.class, DisplayNameInFailure.class})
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
  @DisplayName("nextInt stays between 0 and its bound")
  void numbersStayBelowTheirBound() {
    Randomness randomness = randomness();

    for (int bound : List.of(1, 2, 3, 7, 64, 1_000, 1 << 30, (1 << 30) + 1, Integer.MAX_VALUE)) {
      for (int i = 0; i < 100; i++) {
        assertThat(randomness.nextInt(bound)).isBetween(0, bound - 1);
      }
    }
  }

  @Test
  @DisplayName("nextInt rejects a bound that is not positive")
  void nonPositiveBoundIsRejected() {
    for (int bound : List.of(0, -1, Integer.MIN_VALUE)) {
      assertThatThrownBy(() -> randomness().nextInt(bound))
          .isInstanceOf(IllegalArgumentException.class);
    }
  }

  @Test
  @DisplayName("all numbers below a bound are equally likely")
  void allNumbersBelowABoundAreEquallyLikely() {
    Randomness randomness = randomness();

    assertUniform(6, Stream.generate(() -> randomness.nextInt(6)).limit(DRAWS).toList());
  }

  @Test
  @DisplayName("numbers below a large bound are uniformly distributed")
  void numbersBelowALargeBoundAreEquallyLikely() {
    Randomness randomness = randomness();
    int third = 1 << 29;

    // A remainder of 31 or 32 random bits favors some thirds of this range.
    assertUniform(
        3, Stream.generate(() -> randomness.nextInt(3 * third) / third).limit(10 * DRAWS).toList());
  }

  @Test
  @DisplayName("a number does not depend on the previous one")
  void consecutiveNumbersAreIndependent() {
    Randomness randomness = randomness();

    assertUniform(
        4,
        Stream.generate(() -> 2 * randomness.nextInt(2) + randomness.nextInt(2))
            .limit(DRAWS)
            .toList());
  }

  @Test
  @DisplayName("every bit of a long is random")
  void everyBitOfALongIsRandom() {
    List<Long> draws = Stream.generate(randomness()::nextLong).limit(1_000).toList();

    for (int bit = 0; bit < Long.SIZE; bit++) {
      int shift = bit;
      assertUniform(2, draws.stream().map(bits -> (int) (bits >>> shift) & 1).toList());
    }
  }

  @Test
  @DisplayName("both halves of a long are random")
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
  @DisplayName("streams repeat if and only if they are reproducible")
  void streamsRepeatOnlyIfTheyAreReproducible() {
    assertThat(draws(randomness()).equals(draws(randomness()))).isEqualTo(isReproducible());
    assertThat(draws(randomness().fork("push")).equals(draws(randomness().fork("push"))))
        .isEqualTo(isReproducible());
  }

  @Test
  @DisplayName("different labels give different streams")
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
  @DisplayName("nextInt and choose repeat if and only if the stream is reproducible")
  void everyKindOfDrawRepeatsOnlyIfItIsReproducible() {
    List<Integer> candidates = IntStream.range(0, 100).boxed().toList();
    List<Function<Randomness, List<Integer>>> kinds =
        List.of(
            source -> Stream.generate(() -> source.nextInt(100)).limit(20).toList(),
            source -> source.choose(candidates, 20, n -> true));

    for (Function<Randomness, List<Integer>> draw : kinds) {
      assertThat(draw.apply(randomness()).equals(draw.apply(randomness())))
          .isEqualTo(isReproducible());
    }
  }

  @Test
  @DisplayName("a stream depends on all of its labels, and on their order")
  void differentPathsOfLabelsGiveDifferentStreams() {
    Randomness parent = randomness();

    List<List<Long>> streams =
        Stream.of(
                parent.fork("channel-of-the-first-organization"),
                parent.fork("channel-of-the-first-organizations"),
                parent.fork("push").fork("pull"),
                parent.fork("pull").fork("push"),
                parent.fork("push").fork("push"),
                parent)
            .map(RandomnessContract::draws)
            .toList();

    assertThat(streams).doesNotHaveDuplicates();
  }

  @Test
  @DisplayName("drawing from one fork does not change another")
  void drawsFromOneForkDoNotChangeAnother() {
    Randomness parent = randomness();
    parent.nextLong();
    parent.fork("push").nextLong();
    List<Long> draws = draws(parent.fork("pull"));

    assertThat(draws.equals(draws(randomness().fork("pull")))).isEqualTo(isReproducible());
  }

  @Test
  @DisplayName("a fork does not affect its parent")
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
  @DisplayName("chosen elements are distinct and match the filter")
  void chosenItemsAreDistinctAndMatchTheFilter() {
    List<Integer> candidates = IntStream.range(0, 100).boxed().toList();

    assertThat(randomness().choose(candidates, 10, n -> n % 2 == 0))
        .hasSize(10)
        .doesNotHaveDuplicates()
        .allMatch(n -> n % 2 == 0);
  }

  @Test
  @DisplayName("choose returns no more than the count and the candidates allow")
  void chooseClampsTheCountToTheAvailableCandidates() {
    List<Integer> candidates = List.of(1, 2, 3);

    assertThat(randomness().choose(candidates, 10, n -> true))
        .containsExactlyInAnyOrderElementsOf(candidates);
    assertThat(randomness().choose(candidates, 0, n -> true)).isEmpty();
    assertThat(randomness().choose(candidates, -1, n -> true)).isEmpty();
    assertThat(randomness().choose(candidates, 2, n -> false)).isEmpty();
  }

  @Test
  @DisplayName("every candidate is equally likely at each position")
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

  @Test
  @DisplayName("every pair of candidates is equally likely")
  void everyPairOfCandidatesIsEquallyLikely() {
    assertUniformChoices(12, List.of(0, 1, 2, 3), 2, n -> true);
  }

  @Test
  @DisplayName("choose shuffles the candidates if it returns all of them")
  void allCandidatesAreReturnedInRandomOrder() {
    assertUniformChoices(6, List.of(0, 1, 2), 3, n -> true);
  }

  @Test
  @DisplayName("a filter does not favor the neighbors of the candidates that it rejects")
  void filteredCandidatesAreEquallyLikely() {
    assertUniformChoices(3, List.of(0, 1, 2, 3, 4, 5), 1, n -> n >= 3);
  }

  private void assertUniformChoices(
      int outcomes, List<Integer> candidates, int count, Predicate<Integer> filter) {
    Randomness randomness = randomness();

    assertUniform(
        outcomes,
        Stream.generate(() -> randomness.choose(candidates, count, filter)).limit(DRAWS).toList());
  }

  @Test
  @DisplayName("choose does not change the collection of candidates")
  void candidatesAreLeftUnchanged() {
    List<Integer> original = IntStream.range(0, 100).boxed().toList();
    List<Integer> candidates = new ArrayList<>(original);

    assertThat(randomness().choose(candidates, 20, n -> true)).hasSize(20);

    assertThat(candidates).isEqualTo(original);
  }

  /** Asserts that each count is within nine standard deviations of the mean. */
  private static void assertUniform(int values, List<?> drawn) {
    Map<Object, Integer> counts = new LinkedHashMap<>();
    drawn.forEach(value -> counts.merge(value, 1, Integer::sum));
    double expected = (double) drawn.size() / values;
    double tolerance = 9 * Math.sqrt(expected);

    assertThat(counts).hasSize(values);
    assertThat(counts.values())
        .allSatisfy(
            n -> assertThat((double) n).isBetween(expected - tolerance, expected + tolerance));
  }
}
