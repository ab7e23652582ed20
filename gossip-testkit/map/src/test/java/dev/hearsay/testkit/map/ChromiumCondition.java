// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.map;

import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Skips tests if Chromium is not installed, and prints a line about each class of them. */
final class ChromiumCondition implements ExecutionCondition {
  @Override
  public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
    if (Chromium.program().isPresent()) {
      return ConditionEvaluationResult.enabled("Chromium is installed");
    }
    String reason = "Chromium is not installed";
    if (context.getTestMethod().isEmpty()) {
      System.out.println(context.getDisplayName() + " is skipped: " + reason);
    }
    return ConditionEvaluationResult.disabled(reason);
  }
}
