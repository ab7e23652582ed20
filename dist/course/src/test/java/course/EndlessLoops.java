// SPDX-License-Identifier: Apache-2.0
package course;

import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/**
 * Stops a check that runs for more than a minute and reports its stack trace. The remaining tests
 * are skipped, because they would probably hang too. On a slow computer, raise the timeout with
 * {@code -Dcheck.seconds=300}.
 */
final class EndlessLoops implements InvocationInterceptor {
  private static final int MOST_SECONDS = 60;

  private boolean allEnded = true;

  @Override
  public void interceptTestMethod(
      Invocation<Void> test, ReflectiveInvocationContext<Method> method, ExtensionContext context)
      throws Throwable {
    int seconds =
        context.getConfigurationParameter("check.seconds", Integer::valueOf).orElse(MOST_SECONDS);
    assumeTrue(allEnded, "an earlier test timed out");

    allEnded = false;
    Optional<Throwable> failure =
        assertTimeoutPreemptively(Duration.ofSeconds(seconds), () -> failure(test));
    allEnded = true;
    if (failure.isPresent()) {
      throw failure.get();
    }
  }

  private static Optional<Throwable> failure(Invocation<Void> test) {
    try {
      test.proceed();
      return Optional.empty();
    } catch (Throwable e) {
      return Optional.of(e);
    }
  }
}
