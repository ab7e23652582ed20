// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.platform;

import org.jspecify.annotations.Nullable;

/**
 * The operating system's limit on tasks, which counts threads. Java reports a refused thread as an
 * {@link OutOfMemoryError}, although a larger heap does not help.
 *
 * <p>A node usually needs far fewer threads than the documented limit. Measured counts are 30 for
 * an idle node and 50 while catching up in 40 channels (2 CPUs), 76 for the same catch-up with G1
 * (16 CPUs), and 72 with stalled clients on all three ports (1 CPU).
 */
public final class TaskLimit {

  /** The start of the JVM's message, which is the only way to recognize the error. */
  private static final String REFUSED = "unable to create native thread";

  /** Tells the operator how to raise the limit. */
  public static final String ADVICE =
      "raise the task limit (a container's pids limit, ulimit -u, or systemd's TasksMax)";

  /** Tells the operator that a thread was refused, and what to do about it. */
  public static final String MESSAGE = REFUSED + ": " + ADVICE;

  /** A chain of causes can be a cycle. */
  private static final int MAX_CAUSES = 20;

  private TaskLimit() {}

  /** Returns whether a failure, or one of its causes, is a refused thread. */
  public static boolean caused(@Nullable Throwable failure) {
    Throwable cause = failure;
    for (int depth = 0; cause != null && depth < MAX_CAUSES; depth++) {
      if (cause instanceof OutOfMemoryError
          && String.valueOf(cause.getMessage()).startsWith(REFUSED)) {
        return true;
      }
      cause = cause.getCause();
    }
    return false;
  }

  /** Returns an error whose message names the limit, or the same error if it has another reason. */
  static OutOfMemoryError explained(OutOfMemoryError failure) {
    if (!caused(failure)) {
      return failure;
    }
    OutOfMemoryError explained = new OutOfMemoryError(MESSAGE);
    explained.initCause(failure);
    return explained;
  }
}
