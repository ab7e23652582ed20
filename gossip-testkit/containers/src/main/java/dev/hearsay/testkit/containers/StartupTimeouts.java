// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.wait.strategy.AbstractWaitStrategy;
import org.testcontainers.containers.wait.strategy.Wait;
import org.testcontainers.containers.wait.strategy.WaitStrategy;

/**
 * Applies a network's startup timeout to containers that have none of their own. Testcontainers has
 * no public way to read a container's timeout, so this class reads protected members.
 */
final class StartupTimeouts {
  private static final Logger LOG = LoggerFactory.getLogger(StartupTimeouts.class);

  private StartupTimeouts() {}

  /**
   * Sets the timeout if the container's wait strategy still has its default timeout.
   *
   * @return an action that restores the default, or empty if the timeout was not set
   */
  static Optional<Runnable> suggest(GenericContainer<?> container, Duration timeout) {
    try {
      if (!(strategyOf(container) instanceof AbstractWaitStrategy strategy)) {
        return Optional.empty();
      }
      Duration standard =
          strategy instanceof ServingWaitStrategy
              ? NodeWait.TIMEOUT
              : timeoutOf(Wait.defaultWaitStrategy());
      if (!timeoutOf(strategy).equals(standard)) {
        return Optional.empty();
      }
      // All containers without a wait strategy share one instance, which must not be changed.
      boolean isShared = strategy.equals(strategyOf(new GenericContainer<>("unused")));
      WaitStrategy own = isShared ? Wait.defaultWaitStrategy() : strategy;
      container.setWaitStrategy(own.withStartupTimeout(timeout));
      return Optional.of(() -> own.withStartupTimeout(standard));
    } catch (ReflectiveOperationException changed) {
      LOG.warn("the network's startup timeout replaces the container's own timeout", changed);
      container.withStartupTimeout(timeout);
      return Optional.empty();
    }
  }

  static WaitStrategy strategyOf(GenericContainer<?> container)
      throws ReflectiveOperationException {
    Method getter = GenericContainer.class.getDeclaredMethod("getWaitStrategy");
    getter.setAccessible(true);
    return (WaitStrategy) getter.invoke(container);
  }

  static Duration timeoutOf(WaitStrategy strategy) throws ReflectiveOperationException {
    Field timeout = AbstractWaitStrategy.class.getDeclaredField("startupTimeout");
    timeout.setAccessible(true);
    return (Duration) timeout.get(strategy);
  }
}
