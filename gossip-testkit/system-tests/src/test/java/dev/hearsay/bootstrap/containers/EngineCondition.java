// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.containers;

import java.io.IOException;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Skips tests if there is no container engine, or no image, and prints one line about it. */
final class EngineCondition implements ExecutionCondition {
  private static final String NONE = "no container engine is running";

  /** Checked once. */
  private static final class Engine {
    private static final boolean RUNNING = succeeds("docker", "info");

    static {
      if (!RUNNING) {
        System.out.println("Tests with containers are skipped: " + NONE);
      }
    }

    private static boolean succeeds(String... command) {
      try {
        return new ProcessBuilder(command)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start()
                .waitFor()
            == 0;
      } catch (IOException notInstalled) {
        return false;
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return false;
      }
    }
  }

  @Override
  public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
    if (!Engine.RUNNING) {
      return ConditionEvaluationResult.disabled(NONE);
    }
    for (String image : context.getRequiredTestClass().getAnnotation(WithEngine.class).images()) {
      if (!Engine.succeeds("docker", "image", "inspect", image)) {
        System.out.println(context.getDisplayName() + " is skipped: the engine has no " + image);
        return ConditionEvaluationResult.disabled("no image " + image);
      }
    }
    return ConditionEvaluationResult.enabled("a container engine is running");
  }
}
