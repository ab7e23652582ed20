// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.planted;

import dev.hearsay.testkit.commit.MixedNetwork;
import dev.hearsay.testkit.commit.MixedScenario;
import dev.hearsay.testkit.scenario.RandomScenarios;
import dev.hearsay.testkit.scenario.Scenario;
import dev.hearsay.testkit.scenario.ScenarioSettings;
import dev.hearsay.wire.ProtobufCodec;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;

/**
 * Runs the random scenario of a seed up to the first violation. Returns its rule and detail, or
 * nothing: types that are the same in every class loader.
 */
public final class SeedRun implements LongFunction<List<String>> {

  private static final int FOCUSED_FAULTS = 10;

  private final Bug bug;

  /** Is created by reflection. */
  public SeedRun(String bug) {
    this.bug = Bug.valueOf(bug);
  }

  private ScenarioSettings settings(long seed) {
    ScenarioSettings random =
        bug.needsCommits()
            ? RandomScenarios.withLargeCommits(seed)
            : RandomScenarios.withSmallBlocks(seed);
    return bug.triggers().isEmpty()
        ? random
        : random.withFaults(new ScenarioSettings.Faults(bug.triggers(), FOCUSED_FAULTS));
  }

  @Override
  public List<String> apply(long seed) {
    return bug.needsFollowedChannels() ? runMixed(seed) : runRandom(seed);
  }

  private static List<String> runMixed(long seed) {
    try {
      MixedScenario.run(seed);
      return List.of();
    } catch (MixedNetwork.Violated violation) {
      return List.of(violation.rule(), String.valueOf(violation.getMessage()));
    }
  }

  private List<String> runRandom(long seed) {
    List<String> first = new ArrayList<>();
    try {
      new Scenario(
              settings(seed),
              new ProtobufCodec(),
              violation -> {
                if (first.isEmpty()) {
                  first.addAll(List.of(violation.rule(), violation.detail()));
                }
                // The commit path may wrap this exception, or catch it and continue.
                throw new IllegalStateException("the run ends at its first violation");
              })
          .run();
    } catch (RuntimeException end) {
      if (first.isEmpty()) {
        throw end;
      }
    }
    return first;
  }
}
