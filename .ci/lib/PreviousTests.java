// SPDX-License-Identifier: Apache-2.0

// The test launcher of `.ci/previous-tests`. The arguments are the file of intended differences,
// followed by test classes. The exit code is 1 if a test fails that the file does not list, or if a
// class has no tests.

import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import org.junit.jupiter.api.Timeout;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

void main(String[] args) throws IOException {
  List<String> intended = Files.readAllLines(Path.of(args[0]));
  boolean passed = true;
  for (int i = 1; i < args.length; i++) {
    passed &= run(args[i], intended);
  }
  System.exit(passed ? 0 : 1);
}

boolean run(String type, List<String> intended) {
  SummaryGeneratingListener listener = new SummaryGeneratingListener();
  LauncherFactory.create()
      .execute(
          LauncherDiscoveryRequestBuilder.request()
              .selectors(selectClass(type))
              .filters(TagFilter.excludeTags("nightly"))
              .configurationParameter(Timeout.DEFAULT_TIMEOUT_PROPERTY_NAME, "15 m")
              .configurationParameter(
                  Timeout.DEFAULT_TIMEOUT_THREAD_MODE_PROPERTY_NAME, "separate_thread")
              .build(),
          listener);
  TestExecutionSummary summary = listener.getSummary();
  String simpleName = type.substring(type.lastIndexOf('.') + 1);
  int failed = 0;
  for (TestExecutionSummary.Failure failure : summary.getFailures()) {
    String name = simpleName + methodOf(failure.getTestIdentifier());
    if (!intended.contains(name) && !intended.contains(name.split("\\[", -1)[0])) {
      failed++;
      IO.println("FAILED " + name + ": " + failure.getException());
      failure.getException().printStackTrace();
    }
  }
  IO.println(
      "%s: %d tests passed, %d differ as intended, %d failed in %d s"
          .formatted(
              simpleName,
              summary.getTestsSucceededCount(),
              summary.getTotalFailureCount() - failed,
              failed,
              (summary.getTimeFinished() - summary.getTimeStarted()) / 1000));
  return failed == 0 && summary.getTestsFoundCount() > 0;
}

/** Returns {@code .method}, or {@code .method[2]} for one case of a parameterized test. */
String methodOf(TestIdentifier test) {
  String last = test.getUniqueIdObject().getLastSegment().getValue();
  return test.getSource().orElse(null) instanceof MethodSource method
      ? "." + method.getMethodName() + (last.startsWith("#") ? "[" + last.substring(1) + "]" : "")
      : "";
}
