// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.platform;

import java.time.Duration;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/**
 * Creates all of Hearsay's threads, which {@code docs/reference/threads.md} lists. They are daemon
 * platform threads, named {@code hearsay-} followed by their role.
 *
 * <p>Virtual threads and the common pool are shared with the host application, and may have a
 * single platform thread. One hung write or long computation would then stop everything else.
 */
public final class Threads {

  /**
   * The limit of a pool that needs a thread for each task that is blocked, such as the write of a
   * channel.
   */
  public static final int MAX_BLOCKED = 4_096;

  static final int MAX_APPLICATION_THREADS = 1_024;

  /** Longer than the heartbeat interval, so that an idle node does not keep starting threads. */
  private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(10);

  /** Marks the virtual threads of an {@link #applicationPool}, which cannot have a subclass. */
  private static final ScopedValue<Boolean> OVERFLOW = ScopedValue.newInstance();

  private Threads() {}

  /** Returns a pool that starts threads on demand, and ends them when they are idle. */
  public static ThreadPool pool(String role, int maxThreads) {
    return new ThreadPool(factory(role), maxThreads, IDLE_TIMEOUT);
  }

  /**
   * Returns a pool for the application's tasks, any number of which may be waiting for later tasks.
   * Queuing those at the limit would deadlock, so virtual threads run them as a last resort.
   */
  public static ThreadPool applicationPool(String role) {
    return new ThreadPool(
        factory(role),
        MAX_APPLICATION_THREADS,
        IDLE_TIMEOUT,
        task -> Thread.ofVirtual().name(nameOf(role)).start(() -> runAsOverflow(task)));
  }

  private static void runAsOverflow(Runnable task) {
    ScopedValue.where(OVERFLOW, true).run(task);
  }

  /** Returns a timer with one thread, which ends when nothing is scheduled. */
  public static ScheduledThreadPoolExecutor timer(String role) {
    ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1, factory(role));
    timer.setKeepAliveTime(IDLE_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS);
    timer.allowCoreThreadTimeOut(true);
    timer.setRemoveOnCancelPolicy(true);
    return timer;
  }

  /** Starts a thread that ends with its task. The caller must limit the number of such threads. */
  public static Thread start(String role, Runnable task) {
    Thread thread = unstarted(role, task);
    thread.start();
    return thread;
  }

  /** Creates a thread like {@link #start}, but does not start it. */
  public static Thread unstarted(String role, Runnable task) {
    return factory(role).newThread(task);
  }

  /** Changes the role of the calling thread, so that a thread dump shows what it is working on. */
  public static void rename(String role) {
    String name = nameOf(role);
    if (!Thread.currentThread().getName().equals(name)) {
      Thread.currentThread().setName(name);
    }
  }

  /** Returns the name for a thread with the given role. */
  public static String nameOf(String role) {
    return "hearsay-" + role;
  }

  /** Returns whether the calling thread has the given role. */
  public static boolean hasRole(String role) {
    return Thread.currentThread().getName().startsWith(nameOf(role));
  }

  /** Returns whether this class created the calling thread. */
  public static boolean ownsCurrentThread() {
    return Thread.currentThread() instanceof NodeThread || OVERFLOW.isBound();
  }

  /** The threads of a pool get the class loader of its creator, whichever thread starts them. */
  private static ThreadFactory factory(String role) {
    ClassLoader classLoader = Thread.currentThread().getContextClassLoader();
    return task -> {
      Thread thread = new NodeThread(task, nameOf(role));
      thread.setDaemon(true);
      thread.setContextClassLoader(classLoader);
      return thread;
    };
  }

  /** A thread that names the {@link TaskLimit} if it cannot start, wherever the error ends up. */
  private static final class NodeThread extends Thread {
    NodeThread(Runnable task, String name) {
      super(task, name);
    }

    @Override
    public void start() {
      try {
        super.start();
      } catch (OutOfMemoryError refused) {
        throw TaskLimit.explained(refused);
      }
    }
  }
}
