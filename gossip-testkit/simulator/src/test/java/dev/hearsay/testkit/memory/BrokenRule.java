// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** Checks how a contract reports a {@link PlantedBug}. */
final class BrokenRule {

  private BrokenRule() {}

  /** Asserts that a test fails because of the bug, with a message that states the test's rule. */
  static void assertReported(Class<?> contract, Enum<?> bug, String test) {
    assertThat(PlantedBug.run(contract, bug, Stream.of(test)).getFailures())
        .map(TestExecutionSummary.Failure::getException)
        .singleElement()
        .satisfies(failure -> assertThat(failure).hasMessageStartingWith("Contract: "));
  }
}
