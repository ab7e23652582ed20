// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;

/**
 * Starts the message of a failed assertion with the test's {@link DisplayName}, which states the
 * rule that the adapter broke. Maven's console shows only method names and messages, and public
 * test methods cannot be renamed because subclasses may override them.
 */
final class DisplayNameInFailure implements TestExecutionExceptionHandler {

  @Override
  public void handleTestExecutionException(ExtensionContext context, Throwable thrown)
      throws Throwable {
    DisplayName rule = context.getRequiredTestMethod().getAnnotation(DisplayName.class);
    if (rule == null || !(thrown instanceof AssertionError)) {
      throw thrown;
    }
    // After a timeout, the adapter may have a bug that has nothing to do with this rule.
    String prefix =
        thrown instanceof ContractTimeout.Expired ? "Timeout in the test for: " : "Contract: ";
    AssertionError failure =
        new AssertionError(prefix + rule.value() + ". " + thrown.getMessage(), thrown);
    failure.setStackTrace(thrown.getStackTrace());
    throw failure;
  }
}
