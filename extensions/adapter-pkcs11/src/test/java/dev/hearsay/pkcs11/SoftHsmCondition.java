// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.pkcs11;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Skips tests if SoftHSM is not installed, and prints a line about each class of them. */
final class SoftHsmCondition implements ExecutionCondition {

  /** The PKCS #11 library; empty if SoftHSM is not installed. */
  static Optional<Path> library() {
    return Stream.of(
            "/usr/lib/softhsm/libsofthsm2.so",
            "/usr/lib64/libsofthsm2.so",
            "/opt/homebrew/lib/softhsm/libsofthsm2.so")
        .map(Path::of)
        .filter(Files::exists)
        .findFirst();
  }

  @Override
  public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
    if (library().isPresent() || Boolean.parseBoolean(System.getenv("CI"))) {
      return ConditionEvaluationResult.enabled("SoftHSM is installed, or has to be");
    }
    String reason = "SoftHSM is not installed; the Debian package softhsm2 has it";
    if (context.getTestMethod().isEmpty()) {
      System.out.println(context.getDisplayName() + " is skipped: " + reason);
    }
    return ConditionEvaluationResult.disabled(reason);
  }
}
