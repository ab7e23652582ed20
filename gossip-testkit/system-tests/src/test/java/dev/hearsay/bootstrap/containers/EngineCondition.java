// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.containers;

import dev.hearsay.fixtures.process.ChildProcess;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.testcontainers.DockerClientFactory;

/** Skips tests if there is no container engine, or no image, and prints one line about it. */
final class EngineCondition implements ExecutionCondition {
  private static final String NONE = "no container engine is running";

  /** Checked once. */
  private static final class Engine {
    private static final boolean RUNNING = isRunning();

    static {
      if (!RUNNING) {
        System.out.println("Tests with containers are skipped: " + NONE);
      }
    }
  }

  /** Asks Testcontainers, because a user of Podman may have no {@code docker} command. */
  private static boolean isRunning() {
    try {
      return DockerClientFactory.instance().getTransportConfig() != null;
    } catch (IllegalStateException none) {
      return false;
    }
  }

  @Override
  public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
    if (!Engine.RUNNING) {
      return ConditionEvaluationResult.disabled(NONE);
    }
    for (String image : context.getRequiredTestClass().getAnnotation(WithEngine.class).images()) {
      if (!ChildProcess.of("docker", "image", "inspect", image).succeeds()) {
        System.out.println(context.getDisplayName() + " is skipped: the engine has no " + image);
        return ConditionEvaluationResult.disabled("no image " + image);
      }
    }
    return ConditionEvaluationResult.enabled("a container engine is running");
  }
}
