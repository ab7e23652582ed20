// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.browser;

import dev.hearsay.testkit.scenario.Script;
import dev.hearsay.testkit.scenario.Script.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;

/** Random faults and settings in a network to which blocks are published, one script a seed. */
final class RandomScripts {

  /** What may happen, and what ends it. */
  private static final List<List<String>> CHANGES =
      List.of(
          List.of("stop:org1-peer1", "start:org1-peer1"),
          List.of("cut:org1-peer2", "heal:"),
          List.of("loss:30", "loss:0"),
          List.of("delay:0.3s", "delay:0s"),
          List.of("nodes:3", "nodes:5"),
          List.of("orgs:2", "hidden:2"),
          List.of("strategy:flood"),
          List.of("fanout:2"),
          List.of("bandwidth:5", "size:70", "bandwidth:0"),
          List.of("heartbeat:0.5s"),
          List.of("forge:org1-peer3"));

  private static final int LAST_BEGIN_MILLIS = 1_600;
  private static final int LENGTH_MILLIS = 500;
  private static final int BLOCKS = 4;

  private RandomScripts() {}

  static String of(long seed) {
    Random random = new Random(seed);
    List<Step> steps = new ArrayList<>(List.of(step(0, "nodes:4")));
    for (int i = 1; i <= BLOCKS; i++) {
      steps.add(step(i * LAST_BEGIN_MILLIS / BLOCKS, "publish:org1-peer0"));
    }
    for (List<String> change : CHANGES) {
      int begin = random.nextInt(LAST_BEGIN_MILLIS);
      if (random.nextBoolean()) {
        for (int i = 0; i < change.size(); i++) {
          steps.add(step(begin + i * LENGTH_MILLIS, change.get(i)));
        }
      }
    }
    steps.sort(Comparator.comparing(Step::at));
    return new Script(seed, steps).toString();
  }

  private static Step step(int millis, String text) {
    int colon = text.indexOf(':');
    return new Step(Duration.ofMillis(millis), text.substring(0, colon), text.substring(colon + 1));
  }
}
