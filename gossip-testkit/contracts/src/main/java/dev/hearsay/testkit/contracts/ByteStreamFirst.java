// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import java.lang.reflect.Method;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.MethodOrdererContext;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestWatcher;

/**
 * Runs the tests of {@link ByteStreamContract} first, and skips the other tests if one of them
 * fails. On a broken stream, the other tests would fail too and bury the test that identifies the
 * bug.
 */
final class ByteStreamFirst implements MethodOrderer, TestWatcher, ExecutionCondition {

  /** JUnit creates one extension for each test class. */
  private volatile boolean broken;

  static boolean testsTheStream(Method test) {
    return test.getDeclaringClass() == ByteStreamContract.class;
  }

  @Override
  public void orderMethods(MethodOrdererContext context) {
    context
        .getMethodDescriptors()
        .sort(Comparator.comparing(test -> !testsTheStream(test.getMethod())));
  }

  @Override
  public void testFailed(ExtensionContext context, @Nullable Throwable cause) {
    if (testsTheStream(context.getRequiredTestMethod())) {
      broken = true;
    }
  }

  @Override
  public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
    return broken && context.getTestMethod().filter(test -> !testsTheStream(test)).isPresent()
        ? ConditionEvaluationResult.disabled("fix the failing byte stream tests first")
        : ConditionEvaluationResult.enabled("the test can run");
  }
}
