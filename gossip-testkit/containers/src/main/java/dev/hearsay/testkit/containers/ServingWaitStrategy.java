// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import java.util.Optional;
import java.util.function.Function;
import org.testcontainers.containers.ContainerLaunchException;
import org.testcontainers.containers.ContainerState;
import org.testcontainers.containers.wait.strategy.AbstractWaitStrategy;

/**
 * Waits until a container has logged a given string, and its ports accept connections. Unlike the
 * equivalent Testcontainers strategies, this one needs no shell in the container, and fails as soon
 * as the container's process exits.
 */
final class ServingWaitStrategy extends AbstractWaitStrategy {
  private final String text;
  private final Function<ContainerState, Optional<String>> closedPort;

  /** What the last check was still waiting for, or empty if the container is serving. */
  private volatile String missing = "";

  ServingWaitStrategy(String text, Function<ContainerState, Optional<String>> closedPort) {
    this.text = text;
    this.closedPort = closedPort;
  }

  @Override
  protected void waitUntilReady() {
    missing = "no '%s' in the log".formatted(text);
    if (!Waiting.until(
        "a container", startupTimeout, () -> isServing() || !waitStrategyTarget.isRunning())) {
      throw new ContainerLaunchException(
          "not ready after %s ms: %s".formatted(startupTimeout.toMillis(), missing));
    }
    if (!missing.isEmpty()) {
      throw new ContainerLaunchException("the process has exited");
    }
  }

  private boolean isServing() {
    if (waitStrategyTarget.getLogs().contains(text)) {
      missing = closedPort.apply(waitStrategyTarget).orElse("");
    }
    return missing.isEmpty();
  }
}
