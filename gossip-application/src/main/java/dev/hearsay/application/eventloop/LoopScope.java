// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.application.eventloop;

import dev.hearsay.application.base.Closer;
import dev.hearsay.application.log.RepeatFilter;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.domain.port.Scheduler;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The lifetime of a state machine on an {@link EventLoop}. Once the scope is closed, its remaining
 * actions and timers are dropped, so the state machine does not have to check whether it is still
 * wanted. Scopes can be nested. Except for the methods of {@link EventLoop}, confined to the loop.
 */
public final class LoopScope implements EventLoop {

  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");
  private static final Duration RESTART_PAUSE = Duration.ofSeconds(5);
  private static final int MAX_EXCEPTION_TYPES = 8;

  private final EventLoop loop;
  private final BiConsumer<LoopScope, RuntimeException> onException;
  private final Consumer<Throwable> onFailure;
  private final List<Runnable> cleanups = new ArrayList<>();
  private boolean closed;

  /**
   * Creates an open scope.
   *
   * @param onFailure receives anything that an action throws
   */
  public LoopScope(EventLoop loop, Consumer<Throwable> onFailure) {
    this(loop, onFailure, (failed, exception) -> onFailure.accept(exception));
  }

  private LoopScope(
      EventLoop loop,
      Consumer<Throwable> onFailure,
      BiConsumer<LoopScope, RuntimeException> onException) {
    this.loop = loop;
    this.onFailure = onFailure;
    this.onException = onException;
  }

  /**
   * Returns a scope that is closed no later than this one. An {@link Error} in the new scope is a
   * failure of this scope.
   *
   * @param onException receives the new scope and the exception whenever one of its actions throws
   */
  public LoopScope child(BiConsumer<LoopScope, RuntimeException> onException) {
    LoopScope child = new LoopScope(this, onFailure, onException);
    Runnable closeChild = child::close;
    onClose(closeChild);
    child.onClose(() -> cleanups.remove(closeChild));
    return child;
  }

  /** Returns a child scope whose exceptions are handled like those of this scope. */
  public LoopScope child() {
    return child((failed, exception) -> onException.accept(this, exception));
  }

  /** Returns a child scope that logs an error and closes if one of its actions throws. */
  public LoopScope child(String errorMessage) {
    return child((failed, exception) -> {
      LOG.error(errorMessage, exception);
      failed.close();
    });
  }

  /**
   * Starts a state machine in a child scope. If one of its actions throws, logs an error, closes
   * the child scope, and starts over after a pause. The errors are rate-limited, because an adapter
   * can keep failing for a long time.
   */
  public void keepRunning(String errorMessage, Consumer<LoopScope> start) {
    keepRunning(LOG, errorMessage, start);
  }

  void keepRunning(Logger logger, String errorMessage, Consumer<LoopScope> start) {
    RepeatFilter<Class<?>> repeats = new RepeatFilter<>(Duration.ofMinutes(1), MAX_EXCEPTION_TYPES);
    startOverOnFailure(
        start,
        exception ->
            repeats
                .tryPass(exception.getClass(), now().elapsedNanos())
                .ifPresent(before -> logger.error(errorMessage + before.asSuffix(), exception)));
  }

  private void startOverOnFailure(Consumer<LoopScope> start, Consumer<RuntimeException> report) {
    LoopScope child =
        child((failed, exception) -> {
          report.accept(exception);
          if (failed.isOpen()) {
            after(RESTART_PAUSE, () -> startOverOnFailure(start, report));
            failed.close();
          }
        });
    child.run(() -> start.accept(child));
  }

  @Override
  public Now now() {
    return loop.now();
  }

  @Override
  public Randomness randomness() {
    return loop.randomness();
  }

  @Override
  public void after(Duration delay, Runnable action) {
    loop.after(delay, () -> run(action));
  }

  @Override
  public void call(Runnable action) {
    loop.call(() -> run(action));
  }

  /** Returns a scheduler that passes expired timers to a handler in this scope. */
  public <T> Scheduler<T> timers(Consumer<T> handler) {
    return (delay, timer) -> after(delay, () -> handler.accept(timer));
  }

  /** Returns a timer that runs an action after a given delay, unless the timer is already set. */
  public Consumer<Duration> singleTimer(Runnable action) {
    AtomicBoolean isSet = new AtomicBoolean();
    Runnable expired =
        () -> {
          isSet.set(false);
          action.run();
        };
    return delay -> {
      if (!isSet.getAndSet(true)) {
        after(delay, expired);
      }
    };
  }

  /** Runs an action immediately, unless this scope is closed. */
  public void run(Runnable action) {
    try {
      if (!closed) {
        action.run();
      }
    } catch (RuntimeException exception) {
      onException.accept(this, exception);
    } catch (Throwable failure) {
      onFailure.accept(failure);
    }
  }

  /** Returns whether this scope still runs actions. */
  public boolean isOpen() {
    return !closed;
  }

  /** Registers an action to run when this scope is closed, or runs it now if that has happened. */
  public void onClose(Runnable cleanup) {
    cleanups.add(cleanup);
    if (closed) {
      close();
    }
  }

  /** Closes this scope, and runs the registered actions in reverse order. */
  public void close() {
    closed = true;
    Closer all = new Closer();
    cleanups.forEach(cleanup -> all.register(cleanup::run));
    cleanups.clear();
    all.close();
  }
}
