// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/**
 * Runs a transport contract through JUnit with one bug planted in the transport. The contract
 * registers an instance as an extension to learn which bug its transport has.
 */
final class PlantedBug implements BeforeEachCallback {
  private volatile String planted = "";

  @Override
  public void beforeEach(ExtensionContext context) {
    planted = context.getConfigurationParameter("bug").orElse("");
  }

  /** Returns the planted bug, or null if the transport is correct. */
  <B extends Enum<B>> @Nullable B get(Class<B> bugs) {
    return planted.isEmpty() ? null : Enum.valueOf(bugs, planted);
  }

  static void assertFinds(Class<?> contract, Enum<?> bug, String test) {
    assertThat(run(contract, bug, Stream.of(test)).getFailures())
        .singleElement()
        .extracting(TestExecutionSummary.Failure::getException)
        .isInstanceOf(AssertionError.class);
  }

  static void assertPassesWithoutABug(Class<?> contract, Stream<String> tests) {
    List<String> distinct = tests.distinct().toList();
    TestExecutionSummary summary = run(contract, null, distinct.stream());
    assertThat(summary.getFailures())
        .extracting(TestExecutionSummary.Failure::getException)
        .isEmpty();
    assertThat(summary.getTestsSucceededCount()).isEqualTo(distinct.size());
  }

  static TestExecutionSummary run(Class<?> contract, @Nullable Enum<?> bug, Stream<String> tests) {
    SummaryGeneratingListener listener = new SummaryGeneratingListener();
    LauncherFactory.create()
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(
                    tests.map(test -> DiscoverySelectors.selectMethod(contract, test)).toList())
                .configurationParameter("bug", bug == null ? "" : bug.name())
                .build(),
            listener);
    return listener.getSummary();
  }
}
