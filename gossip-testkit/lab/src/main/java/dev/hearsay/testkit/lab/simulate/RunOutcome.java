// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.simulate;

import dev.hearsay.testkit.scenario.ScenarioReport;

/** The outcome of one run among many. */
sealed interface RunOutcome {
  /** The seed of the run. */
  long seed();

  /** The run has finished. */
  record Finished(ScenarioReport report) implements RunOutcome {
    @Override
    public long seed() {
      return report.settings().seed();
    }
  }

  /**
   * The run has thrown an exception, which is a bug.
   *
   * @param command reproduces the run
   * @param cause the exception
   */
  record Crashed(long seed, String command, RuntimeException cause) implements RunOutcome {}
}
