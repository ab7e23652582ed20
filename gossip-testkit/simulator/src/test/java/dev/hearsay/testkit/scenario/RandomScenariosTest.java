// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.loop.SeededRandomness;
import dev.hearsay.domain.routing.PushSettings;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Which scenarios the first thousand seeds draw. */
@Tag("slow")
class RandomScenariosTest {

  private static final List<ScenarioSettings> LARGE =
      seeds().mapToObj(RandomScenarios::withLargeBlocks).toList();

  private static LongStream seeds() {
    return LongStream.rangeClosed(1, 1_000);
  }

  @Test
  void aboutAThirdOfTheSeedsHaveLimitedUplinks() {
    assertThat(seeds().filter(seed -> RandomScenarios.of(seed).links().areLimited()).count())
        .isBetween(290L, 380L);
  }

  @Test
  void largeBlocksComeWithEveryStrategyAndWithStreamsLateNodesAndSeveralPublishers() {
    assertThat(LARGE.stream().map(settings -> settings.nodes().strategy()))
        .containsAll(PushSettings.strategies());
    assertThat(LARGE)
        .anyMatch(settings -> settings.blocks().isStream())
        .anyMatch(settings -> !settings.blocks().isStream())
        .anyMatch(settings -> settings.size().late() > 0)
        .anyMatch(settings -> settings.blocks().publishers() > 1)
        .anyMatch(settings -> settings.blocks().bytes() > 800_000)
        .allMatch(settings -> settings.blocks().bytes() >= 70_000);
  }

  @Test
  void halfOfTheSeedsWithLargeBlocksHaveTransactions() {
    for (var scenarios :
        List.of(LARGE, seeds().mapToObj(RandomScenarios::withLargeCommits).toList())) {
      assertThat(scenarios)
          .filteredOn(settings -> settings.blocks().isCompressible())
          .hasSizeBetween(450, 550);
    }
  }

  @Test
  void manyStreamsNeedMoreThanTwiceTheMinimumWindowAndSomeHaveASteadyFault() {
    assertThat(LARGE)
        .filteredOn(settings -> bytesPerRoundTrip(settings) > 4 << 20)
        .hasSizeGreaterThan(150)
        .anyMatch(settings -> settings.faults().steady())
        .anyMatch(settings -> !settings.faults().steady());
  }

  /** A part passes a relay, so its acknowledgment returns after three hops. */
  private static long bytesPerRoundTrip(ScenarioSettings settings) {
    long perSecond =
        settings.links().uplinkBytesPerSecond() * settings.blocks().loadPercent() / 100;
    return perSecond * 3 * settings.links().longestLatency().toMillis() / 1_000;
  }

  @Test
  void noStreamExceedsTheCapacityOfItsStrategy() {
    assertThat(LARGE)
        .allMatch(settings ->
            settings.blocks().loadPercent()
                <= new BlockPlan(settings, new SeededRandomness(1)).capacityPercent());
  }
}
