// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.domain.port.Randomness;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** {@link RandomnessContract} accepts a correct source and detects faulty ones. */
class RandomnessContractTest {

  /** A bug and the contract test that finds it. */
  enum Bug {
    COUNTS_FROM_ONE(RandomnessContract::numbersStayBelowTheirBound),
    ACCEPTS_ANY_BOUND(RandomnessContract::nonPositiveBoundIsRejected),
    PREFERS_SMALL_NUMBERS(RandomnessContract::allNumbersBelowABoundAreEquallyLikely),
    DRAWS_32_OF_64_BITS(RandomnessContract::bothHalvesOfALongAreRandom),
    DIFFERS_DESPITE_ITS_SEED(RandomnessContract::streamsRepeatOnlyIfTheyAreReproducible),
    REPEATS_WITHOUT_A_SEED(RandomnessContract::streamsRepeatOnlyIfTheyAreReproducible),
    IGNORES_LABELS(RandomnessContract::differentLabelsGiveDifferentStreams),
    RETURNS_ITSELF_AS_A_FORK(RandomnessContract::forkDoesNotAffectItsParent),
    SEEDS_A_FORK_FROM_ITS_PARENT(RandomnessContract::drawsFromOneForkDoNotChangeAnother),
    DRAWS_A_NUMBER_FOR_EACH_FORK(RandomnessContract::forkDoesNotAffectItsParent),
    CHOOSES_A_CANDIDATE_TWICE(RandomnessContract::chosenItemsAreDistinctAndMatchTheFilter),
    IGNORES_THE_FILTER(RandomnessContract::chosenItemsAreDistinctAndMatchTheFilter),
    CHOOSES_AT_LEAST_ONE(RandomnessContract::chooseClampsTheCountToTheAvailableCandidates),
    CHOOSES_THE_FIRST_CANDIDATES(RandomnessContract::everyCandidateIsEquallyLikelyAtEachPosition),
    NEVER_SETS_THE_SIGN_BIT(RandomnessContract::everyBitOfALongIsRandom),
    TAKES_THE_REMAINDER_OF_31_BITS(RandomnessContract::numbersBelowALargeBoundAreEquallyLikely),
    DRAWS_ONLY_16_BITS(RandomnessContract::numbersBelowALargeBoundAreEquallyLikely),
    COUNTS_UP(RandomnessContract::consecutiveNumbersAreIndependent),
    SEEDS_ONLY_ITS_LONGS(RandomnessContract::everyKindOfDrawRepeatsOnlyIfItIsReproducible),
    TRUNCATES_LABELS(RandomnessContract::differentPathsOfLabelsGiveDifferentStreams),
    IGNORES_THE_ORDER_OF_LABELS(RandomnessContract::differentPathsOfLabelsGiveDifferentStreams),
    CHOOSES_NEIGHBORS(RandomnessContract::everyPairOfCandidatesIsEquallyLikely),
    KEEPS_THE_ORDER_OF_ALL_CANDIDATES(RandomnessContract::allCandidatesAreReturnedInRandomOrder),
    CHOOSES_THE_NEXT_MATCH(RandomnessContract::filteredCandidatesAreEquallyLikely),
    SHUFFLES_A_MUTABLE_LIST(RandomnessContract::candidatesAreLeftUnchanged);

    @SuppressWarnings("ImmutableEnumChecker") // The method references have no state.
    private final Consumer<RandomnessContract> test;

    Bug(Consumer<RandomnessContract> test) {
      this.test = test;
    }
  }

  @Nested
  class WithACorrectSource extends Contract {
    WithACorrectSource() {
      super(null);
    }
  }

  @ParameterizedTest
  @EnumSource
  void contractFindsTheBug(Bug bug) {
    Contract contract = new Contract(bug);

    assertThatThrownBy(() -> bug.test.accept(contract)).isInstanceOf(AssertionError.class);
  }

  static class Contract extends RandomnessContract {
    private final @Nullable Bug bug;
    private final SplittableRandom shared = new SplittableRandom(1);
    private int streams;

    Contract(@Nullable Bug bug) {
      this.bug = bug;
    }

    @Override
    protected Randomness randomness() {
      return new Source(bug == Bug.DIFFERS_DESPITE_ITS_SEED ? "seed " + streams++ : "seed");
    }

    @Override
    protected boolean isReproducible() {
      return bug != Bug.REPEATS_WITHOUT_A_SEED;
    }

    /** Numbers that depend only on a text. */
    private final class Source implements Randomness {
      private final String seed;
      private final SplittableRandom random;
      private int drawn;

      Source(String seed) {
        this.seed = seed;
        this.random = new SplittableRandom(seed.hashCode() * 0x9E3779B97F4A7C15L);
      }

      @Override
      public long nextLong() {
        return switch (bug) {
          case DRAWS_32_OF_64_BITS -> random.nextInt();
          case NEVER_SETS_THE_SIGN_BIT -> random.nextLong() >>> 1;
          case null, default -> random.nextLong();
        };
      }

      @Override
      public int nextInt(int bound) {
        return switch (bug) {
          case COUNTS_FROM_ONE -> 1 + random.nextInt(bound);
          case ACCEPTS_ANY_BOUND -> random.nextInt(Math.max(1, bound));
          case PREFERS_SMALL_NUMBERS -> random.ints(2, 0, bound).min().orElseThrow();
          case TAKES_THE_REMAINDER_OF_31_BITS -> (random.nextInt() >>> 1) % positive(bound);
          case DRAWS_ONLY_16_BITS -> random.nextInt(1 << 16) % positive(bound);
          case COUNTS_UP -> drawn++ % positive(bound);
          case SEEDS_ONLY_ITS_LONGS -> shared.nextInt(bound);
          case null, default -> random.nextInt(bound);
        };
      }

      private static int positive(int bound) {
        if (bound <= 0) {
          throw new IllegalArgumentException("the bound must be positive");
        }
        return bound;
      }

      @Override
      public Randomness fork(String label) {
        return switch (bug) {
          case IGNORES_LABELS -> new Source(seed + "/child");
          case RETURNS_ITSELF_AS_A_FORK -> this;
          case SEEDS_A_FORK_FROM_ITS_PARENT, DRAWS_A_NUMBER_FOR_EACH_FORK ->
              new Source(label + nextLong());
          case TRUNCATES_LABELS ->
              new Source(seed + "/" + label.substring(0, Math.min(8, label.length())));
          case IGNORES_THE_ORDER_OF_LABELS ->
              new Source(
                  Stream.of((seed + "/" + label).split("/", -1)).sorted().collect(joining("/")));
          case null, default -> new Source(seed + "/" + label);
        };
      }

      @Override
      public <T> List<T> choose(Collection<T> candidates, int count, Predicate<? super T> filter) {
        return switch (bug) {
          case CHOOSES_A_CANDIDATE_TWICE -> {
            List<T> chosen = new ArrayList<>(Randomness.super.choose(candidates, count, filter));
            chosen.set(0, chosen.getLast());
            yield chosen;
          }
          case IGNORES_THE_FILTER -> Randomness.super.choose(candidates, count, _ -> true);
          case CHOOSES_AT_LEAST_ONE ->
              Randomness.super.choose(candidates, Math.max(1, count), filter);
          case CHOOSES_THE_FIRST_CANDIDATES ->
              candidates.stream().filter(filter).limit(count).toList();
          case CHOOSES_NEIGHBORS -> fromRandomStart(candidates, count, filter);
          case CHOOSES_THE_NEXT_MATCH ->
              count == 1
                  ? fromRandomStart(candidates, count, filter)
                  : Randomness.super.choose(candidates, count, filter);
          case KEEPS_THE_ORDER_OF_ALL_CANDIDATES ->
              count >= candidates.size()
                  ? candidates.stream().filter(filter).toList()
                  : Randomness.super.choose(candidates, count, filter);
          case SHUFFLES_A_MUTABLE_LIST -> {
            if (candidates instanceof ArrayList<T> mutable) {
              Collections.shuffle(mutable, random);
            }
            yield Randomness.super.choose(candidates, count, filter);
          }
          case null, default -> Randomness.super.choose(candidates, count, filter);
        };
      }

      private <T> List<T> fromRandomStart(
          Collection<T> candidates, int count, Predicate<? super T> filter) {
        List<T> rotated = new ArrayList<>(candidates);
        Collections.rotate(rotated, nextInt(rotated.size()));
        return rotated.stream().filter(filter).limit(Math.max(0, count)).toList();
      }
    }
  }
}
