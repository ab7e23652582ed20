// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.simulate;

import dev.hearsay.testkit.scenario.ScenarioReport;

/** The outcome of one run among many. */
sealed interface RunOutcome {
  /** Returns the seed of the run. */
  long seed();

  /** The run finished. */
  record Finished(ScenarioReport report) implements RunOutcome {
    @Override
    public long seed() {
      return report.settings().seed();
    }
  }

  /**
   * The run threw an exception, which indicates a bug.
   *
   * @param command the command that reproduces the run
   * @param cause the exception
   */
  record Crashed(long seed, String command, RuntimeException cause) implements RunOutcome {}
}
