// SPDX-License-Identifier: Apache-2.0
package course;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/**
 * Stops a check that runs for more than a minute and reports its stack trace. Time spent waiting
 * for a free CPU does not count, so the result does not depend on the load. The remaining tests are
 * skipped, because they would probably hang too. On a slow computer, raise the timeout with {@code
 * CHECK_SECONDS=300}, or with {@code -Dcheck.seconds=300} if you use Maven.
 */
public final class EndlessLoops implements InvocationInterceptor {
  private static final int MOST_SECONDS = 60;
  private static final Duration POLL = Duration.ofMillis(100);

  private boolean allEnded = true;

  @Override
  public void interceptTestMethod(
      Invocation<Void> test, ReflectiveInvocationContext<Method> method, ExtensionContext context)
      throws Throwable {
    int seconds =
        context.getConfigurationParameter("check.seconds", Integer::valueOf).orElse(MOST_SECONDS);
    assumeTrue(allEnded, "an earlier test timed out");

    FutureTask<Optional<Throwable>> check = new FutureTask<>(() -> failure(test));
    allEnded = false;
    await(Thread.ofPlatform().daemon().start(check), Duration.ofSeconds(seconds));
    allEnded = true;
    Optional<Throwable> failure = check.get();
    if (failure.isPresent()) {
      throw failure.get();
    }
  }

  /** Limits the sum of the thread's CPU time and the time for which it is blocked. */
  private static void await(Thread thread, Duration limit) throws InterruptedException {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    Duration blocked = Duration.ZERO;
    while (!thread.join(POLL)) {
      ThreadInfo info = threads.getThreadInfo(thread.threadId());
      if (info != null && (info.getThreadState() != Thread.State.RUNNABLE || info.isInNative())) {
        blocked = blocked.plus(POLL);
      }
      if (blocked.plusNanos(threads.getThreadCpuTime(thread.threadId())).compareTo(limit) > 0) {
        AssertionError timeout = new AssertionError("timed out after " + limit.toSeconds() + " s");
        timeout.setStackTrace(thread.getStackTrace());
        thread.interrupt();
        throw timeout;
      }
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
