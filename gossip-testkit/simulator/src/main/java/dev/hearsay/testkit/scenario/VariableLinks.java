// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.scenario;

import dev.hearsay.domain.port.Randomness;
import dev.hearsay.testkit.memory.LinkCondition;
import dev.hearsay.testkit.memory.Passage;
import java.time.Duration;
import java.util.List;

/** A loss rate and a delay that apply to all links and can be changed at any time. */
final class VariableLinks implements LinkCondition {

  private static final int ALL = 100;

  private final Randomness randomness;
  private Runnable onLoss = () -> {};
  private int lossPercent;
  private Duration delay = Duration.ZERO;

  VariableLinks(Randomness randomness) {
    this.randomness = randomness;
  }

  void onLoss(Runnable listener) {
    onLoss = listener;
  }

  void change(int percent, Duration extra) {
    lossPercent = percent;
    delay = extra;
  }

  @Override
  public List<Passage> pass(Passage passage) {
    if (lossPercent > 0 && randomness.nextInt(ALL) < lossPercent) {
      onLoss.run();
      return List.of();
    }
    return List.of(passage.later(delay));
  }

  @Override
  public Duration signalDelay() {
    return delay;
  }
}
