// SPDX-License-Identifier: Apache-2.0
package course.runner;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.platform.commons.JUnitException;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Runs JUnit tests and keeps the first failure. A test that aborts itself has failed too. */
public final class TestRun implements TestExecutionListener {
  private final List<Failure> failures = new ArrayList<>();
  private int tests;

  /**
   * A failed test.
   *
   * @param test its name, or an empty string if it was the only test
   */
  public record Failure(String test, Throwable cause) {
    /** Describes the failure without a stack trace. */
    public String reason() {
      boolean explainsItself = cause instanceof AssertionError && cause.getMessage() != null;
      String message = explainsItself ? String.valueOf(cause.getMessage()) : cause.toString();
      return message.contains(test) ? message : test + ": " + message;
    }
  }

  private TestRun() {}

  /** Runs the selected tests. The result is empty if there is at least one, and all pass. */
  public static Optional<Failure> firstFailure(DiscoverySelector selector) {
    TestRun run = new TestRun();
    try {
      LauncherFactory.create()
          .execute(LauncherDiscoveryRequestBuilder.request().selectors(selector).build(), run);
    } catch (OutOfMemoryError | JUnitException e) {
      return Optional.of(new Failure("", e));
    }
    if (run.tests == 0) {
      run.failures.add(new Failure("", new AssertionError("there is no test to run")));
    }
    return run.failures.stream()
        .findFirst()
        .map(failure -> run.tests > 1 ? failure : new Failure("", failure.cause()));
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    if (test.isTest()) {
      tests++;
    }
    result
        .getThrowable()
        .ifPresent(cause -> failures.add(new Failure(test.getDisplayName(), cause)));
  }
}
