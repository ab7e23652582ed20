// SPDX-License-Identifier: Apache-2.0
package course;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.hearsay.domain.routing.DisseminationStrategy;
import dev.hearsay.domain.routing.FabricPush;
import dev.hearsay.domain.routing.PushingNode;
import dev.hearsay.domain.routing.StrategyProvider;
import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Checks exercise 3. */
@ExtendWith(EndlessLoops.class)
class EpidemicTest {
  private static final int BLOCKS = 100;
  private static final int DRAWS = 20_000;
  private static final double TOLERANCE = 0.05;

  /** Fabric's push with a custom fan-out. */
  private record FanOut(int peers) implements StrategyProvider {
    @Override
    public String name() {
      return "push-to-" + peers;
    }

    @Override
    public DisseminationStrategy create(PushingNode node) {
      return new FabricPush(peers, node.settings().emitter().unbatched());
    }
  }

  /** Part 1. Uses few nodes, because excluding the sender barely matters in a large network. */
  @Test
  void missed() {
    assertMissed(8, 3, 1);
    assertMissed(8, 3, 3);
    assertMissed(8, 3, 7);
    assertMissed(5, 1, 2);
    assertMissed(12, 2, 4);
  }

  private static void assertMissed(int nodes, int fanOut, int senders) {
    double predicted = Epidemic.missed(nodes, fanOut, senders);
    double drawn = drawn(nodes, fanOut, senders);

    String call = "missed(%s, %s, %s)".formatted(nodes, fanOut, senders);
    System.out.printf(Locale.ROOT, "%s: %.3f predicted, %.3f drawn%n", call, predicted, drawn);
    assertThat(predicted)
        .withFailMessage("%s is off by more than 0.02", call)
        .isCloseTo(drawn, within(0.02));
  }

  /** Returns the fraction of trials in which no sender picks node 0 from among its peers. */
  private static double drawn(int nodes, int fanOut, int senders) {
    Random random = new Random(1);
    int missed = 0;
    for (int i = 0; i < DRAWS; i++) {
      boolean isMissed = true;
      for (int sender = 0; sender < senders; sender++) {
        isMissed &= random.ints(0, nodes - 1).distinct().limit(fanOut).noneMatch(node -> node == 0);
      }
      missed += isMissed ? 1 : 0;
    }
    return (double) missed / DRAWS;
  }

  /** Part 2. */
  @Test
  void share() {
    for (int fanOut = 1; fanOut <= 4; fanOut++) {
      double predicted = Epidemic.share(PushMeasurement.NODES, fanOut);
      double measured = PushMeasurement.of(new FanOut(fanOut), 0, BLOCKS).pushed();

      System.out.printf(
          Locale.ROOT, "fan-out %d: %.3f predicted, %.3f measured%n", fanOut, predicted, measured);
      if (fanOut > 1) {
        assertThat(predicted)
            .withFailMessage(
                "the prediction for fan-out %s is off by more than %s", fanOut, TOLERANCE)
            .isCloseTo(measured, within(TOLERANCE));
      }
    }
  }

  /** Part 3. */
  @Test
  void largeNetwork() {
    System.out.println("Calling share(100_000, 3). If it takes long, see the hint for part 3.");
    double predicted = Epidemic.share(100_000, 3);

    System.out.printf(Locale.ROOT, "100,000 nodes, fan-out 3: %.3f predicted%n", predicted);
    assertThat(predicted)
        .withFailMessage("the prediction is off by more than 0.01")
        .isCloseTo(0.94, within(0.01));
  }
}
