// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.planted;

import dev.hearsay.testkit.invariant.Violation;
import dev.hearsay.testkit.scenario.RandomScenarios;
import dev.hearsay.testkit.scenario.Scenario;
import dev.hearsay.wire.ProtobufCodec;
import java.util.List;
import java.util.function.LongFunction;

/**
 * Runs the random scenario of a seed up to the first violation. Returns its rule and detail, or
 * nothing: types that are the same in every class loader.
 */
public final class SeedRun implements LongFunction<List<String>> {

  private final boolean commits;

  /** Is created by reflection. */
  public SeedRun(boolean commits) {
    this.commits = commits;
  }

  @Override
  public List<String> apply(long seed) {
    try {
      new Scenario(
              commits ? RandomScenarios.withCommits(seed) : RandomScenarios.withSmallBlocks(seed),
              new ProtobufCodec(),
              this::violated)
          .run();
      return List.of();
    } catch (Violated end) {
      return List.of(end.violation.rule(), end.violation.detail());
    }
  }

  private void violated(Violation violation) {
    throw new Violated(violation);
  }

  /** Ends the run. */
  @SuppressWarnings("serial") // is never serialized
  private static final class Violated extends RuntimeException {
    private final transient Violation violation;

    Violated(Violation violation) {
      super(violation.detail(), null, false, false);
      this.violation = violation;
    }
  }
}
