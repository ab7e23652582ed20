// SPDX-License-Identifier: Apache-2.0

// A launcher for the interoperability tests whose tags match an expression, such as `!nightly`.
// `.ci/fabric` runs it from source with the test class path of a completed build. The launcher
// prints the test failures, followed by a summary line that is prefixed with the first command-line
// argument. The exit code is 1 if any test failed or no test succeeded.

import static org.junit.platform.engine.discovery.DiscoverySelectors.selectPackage;

import org.junit.jupiter.api.Timeout;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/**
 * The JUnit settings that run test classes in parallel, one per processor. Each class has its own
 * network.
 */
static final Map<String, String> PARALLEL =
    Map.of(
        "junit.jupiter.execution.parallel.enabled", "true",
        "junit.jupiter.execution.parallel.mode.default", "same_thread",
        "junit.jupiter.execution.parallel.mode.classes.default", "concurrent",
        "junit.jupiter.execution.parallel.config.dynamic.max-pool-size-factor", "1");

/** The timeout of each test, in addition to the requested duration of the chaos test. */
static final Duration TIMEOUT = Duration.ofHours(4);

/** Prints each failure immediately, because a run can take half an hour. */
static final class FailurePrinter implements TestExecutionListener {
  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    if (result.getStatus() == TestExecutionResult.Status.FAILED) {
      IO.println("FAILED: " + test.getUniqueId());
      result.getThrowable().ifPresent(failure -> failure.printStackTrace(System.out));
    }
  }
}

void main(String[] args) {
  long timeoutSeconds =
      TIMEOUT.toSeconds() + Long.parseLong(System.getenv().getOrDefault("CHAOS_SECONDS", "0"));
  LauncherDiscoveryRequest request =
      LauncherDiscoveryRequestBuilder.request()
          .selectors(selectPackage("dev.hearsay.bootstrap.interop"))
          .filters(TagFilter.includeTags(args[1]))
          .configurationParameters(PARALLEL)
          .configurationParameter(Timeout.DEFAULT_TIMEOUT_PROPERTY_NAME, timeoutSeconds + " s")
          .configurationParameter(
              Timeout.DEFAULT_TIMEOUT_THREAD_MODE_PROPERTY_NAME, "separate_thread")
          .build();
  SummaryGeneratingListener listener = new SummaryGeneratingListener();
  LauncherFactory.create().execute(request, listener, new FailurePrinter());
  TestExecutionSummary summary = listener.getSummary();
  System.out.printf(
      "%s: %d tests passed, %d failed in %d s%n",
      args[0],
      summary.getTestsSucceededCount(),
      summary.getTotalFailureCount(),
      (summary.getTimeFinished() - summary.getTimeStarted()) / 1000);
  boolean passed = summary.getTotalFailureCount() == 0 && summary.getTestsSucceededCount() > 0;
  System.exit(passed ? 0 : 1);
}
