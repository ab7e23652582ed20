// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import dev.hearsay.domain.port.Randomness;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** {@link RandomnessContract} accepts a correct source and detects faulty ones. */
class RandomnessContractTest {

  @Nested
  class WithACorrectSource extends Contract {
    WithACorrectSource() {
      super(true, CorrectRandomness::new);
    }
  }

  @ParameterizedTest
  @MethodSource({"faultyNumbers", "faultyStreams", "faultyChoices"})
  void faultIsDetected(FaultyAdapter<RandomnessContract> source) {
    source.assertDetected();
  }

  static Stream<FaultyAdapter<RandomnessContract>> faultyNumbers() {
    return Stream.of(
        faulty(
            "counts from one",
            RandomnessContract::numbersStayBelowTheirBound,
            () ->
                new CorrectRandomness() {
                  @Override
                  public int nextInt(int bound) {
                    return 1 + super.nextInt(bound);
                  }
                }),
        faulty(
            "accepts any bound",
            RandomnessContract::aBoundThatIsNotPositiveIsRefused,
            () ->
                new CorrectRandomness() {
                  @Override
                  public int nextInt(int bound) {
                    return super.nextInt(Math.max(1, bound));
                  }
                }),
        faulty(
            "prefers small numbers",
            RandomnessContract::allNumbersBelowABoundAreEquallyLikely,
            () ->
                new CorrectRandomness() {
                  @Override
                  public int nextInt(int bound) {
                    int first = super.nextInt(bound);
                    return Math.min(first, super.nextInt(bound));
                  }
                }),
        faulty(
            "draws 32 of 64 bits",
            RandomnessContract::bothHalvesOfALongAreDrawn,
            () ->
                new CorrectRandomness() {
                  @Override
                  public long nextLong() {
                    return (int) super.nextLong();
                  }
                }));
  }

  static Stream<FaultyAdapter<RandomnessContract>> faultyStreams() {
    AtomicInteger seed = new AtomicInteger();
    Supplier<Randomness> seededByAnother =
        () ->
            new CorrectRandomness() {
              @Override
              public Randomness fork(String label) {
                return new CorrectRandomness(label + nextLong());
              }
            };
    return Stream.of(
        faulty(
            "is different each time in spite of its seed",
            RandomnessContract::streamsRepeatOnlyIfTheyAreReproducible,
            () -> new CorrectRandomness("seed " + seed.incrementAndGet())),
        new FaultyAdapter<>(
            "is the same each time without a seed",
            new Contract(false, CorrectRandomness::new),
            RandomnessContract::streamsRepeatOnlyIfTheyAreReproducible),
        faulty(
            "ignores labels",
            RandomnessContract::differentLabelsGiveDifferentStreams,
            () ->
                new CorrectRandomness() {
                  @Override
                  public Randomness fork(String label) {
                    return super.fork("child");
                  }
                }),
        faulty(
            "returns itself as fork",
            RandomnessContract::aForkLeavesItsParentAlone,
            () ->
                new CorrectRandomness() {
                  @Override
                  public Randomness fork(String label) {
                    return this;
                  }
                }),
        faulty(
            "seeds a fork with a number of its parent",
            RandomnessContract::drawsFromOneForkDoNotChangeAnother,
            seededByAnother),
        faulty(
            "draws a number for each fork",
            RandomnessContract::aForkLeavesItsParentAlone,
            seededByAnother));
  }

  static Stream<FaultyAdapter<RandomnessContract>> faultyChoices() {
    return Stream.of(
        faulty(
            "chooses a candidate twice",
            RandomnessContract::theChosenAreDifferentAndSatisfyTheFilter,
            () ->
                new CorrectRandomness() {
                  @Override
                  public <T> List<T> choose(
                      Collection<T> candidates, int count, Predicate<? super T> filter) {
                    List<T> chosen = new ArrayList<>(super.choose(candidates, count, filter));
                    chosen.set(0, chosen.getLast());
                    return chosen;
                  }
                }),
        faulty(
            "ignores the filter",
            RandomnessContract::theChosenAreDifferentAndSatisfyTheFilter,
            () ->
                new CorrectRandomness() {
                  @Override
                  public <T> List<T> choose(
                      Collection<T> candidates, int count, Predicate<? super T> filter) {
                    return super.choose(candidates, count, candidate -> true);
                  }
                }),
        faulty(
            "chooses at least one candidate",
            RandomnessContract::atMostAllCandidatesAreChosenAndNoneForACountBelowOne,
            () ->
                new CorrectRandomness() {
                  @Override
                  public <T> List<T> choose(
                      Collection<T> candidates, int count, Predicate<? super T> filter) {
                    return super.choose(candidates, Math.max(1, count), filter);
                  }
                }),
        faulty(
            "chooses the first candidates",
            RandomnessContract::everyCandidateIsEquallyLikelyInEveryPlace,
            () ->
                new CorrectRandomness() {
                  @Override
                  public <T> List<T> choose(
                      Collection<T> candidates, int count, Predicate<? super T> filter) {
                    return candidates.stream()
                        .<T>map(each -> each)
                        .filter(filter)
                        .limit(count)
                        .toList();
                  }
                }));
  }

  private static FaultyAdapter<RandomnessContract> faulty(
      String fault, Consumer<RandomnessContract> test, Supplier<? extends Randomness> source) {
    return new FaultyAdapter<>(fault, new Contract(true, source), test);
  }

  static class Contract extends RandomnessContract {

    private final Supplier<? extends Randomness> source;
    private final boolean reproducible;

    Contract(boolean reproducible, Supplier<? extends Randomness> source) {
      this.reproducible = reproducible;
      this.source = source;
    }

    @Override
    protected Randomness randomness() {
      return source.get();
    }

    @Override
    protected boolean isReproducible() {
      return reproducible;
    }
  }

  /** Numbers that depend on a text only. The faulty sources override its methods. */
  static class CorrectRandomness implements Randomness {

    private final String seed;
    private final SplittableRandom random;

    CorrectRandomness(String seed) {
      this.seed = seed;
      this.random = new SplittableRandom(seed.hashCode() * 0x9E3779B97F4A7C15L);
    }

    CorrectRandomness() {
      this("seed");
    }

    @Override
    public long nextLong() {
      return random.nextLong();
    }

    @Override
    public int nextInt(int bound) {
      return random.nextInt(bound);
    }

    @Override
    public Randomness fork(String label) {
      return new CorrectRandomness(seed + "/" + label);
    }
  }
}
