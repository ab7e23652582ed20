// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import org.testcontainers.containers.ContainerLaunchException;
import org.testcontainers.containers.wait.strategy.AbstractWaitStrategy;

/**
 * Waits until a container has logged a given string. Unlike the equivalent Testcontainers strategy,
 * this one fails as soon as the container's process exits.
 */
final class LogLineWaitStrategy extends AbstractWaitStrategy {
  private final String text;

  LogLineWaitStrategy(String text) {
    this.text = text;
  }

  @Override
  protected void waitUntilReady() {
    if (!Waiting.until(
        "a container", startupTimeout, () -> !waitStrategyTarget.isRunning() || isLogged())) {
      throw new ContainerLaunchException(
          "not ready after %s ms: no '%s' in the log".formatted(startupTimeout.toMillis(), text));
    }
    if (!isLogged()) {
      throw new ContainerLaunchException("the process has exited");
    }
  }

  private boolean isLogged() {
    return waitStrategyTarget.getLogs().contains(text);
  }
}
