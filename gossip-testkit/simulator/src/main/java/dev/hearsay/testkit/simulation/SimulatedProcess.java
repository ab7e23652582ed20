// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import dev.hearsay.application.node.Input;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The process that runs a node from one start to the next. It passes inputs to the node one at a
 * time, urgent ones first.
 *
 * <p>An input is normally handled immediately. If the process is paused or still busy with the
 * previous input, the new input waits, just as it would in the input queue of a node that has its
 * own thread. The node itself keeps the queues bounded: it receives only as many messages as it
 * requests on each link, and all other inputs result from its own actions.
 */
final class SimulatedProcess {

  private final EventQueue events;
  private final Supplier<Duration> stepTime;
  private final Consumer<Input> node;
  private final Queue<Input> urgent = new ArrayDeque<>();
  private final Queue<Input> ordinary = new ArrayDeque<>();
  private final Queue<Runnable> frozen = new ArrayDeque<>();
  private long busyUntilNanos;
  private int pauses;
  private boolean isStepping;
  private boolean isWakeUpPlanned;

  /**
   * Creates a running process.
   *
   * @param stepTime supplies the time that the node takes to handle the next input
   * @param node handles an input
   */
  SimulatedProcess(EventQueue events, Supplier<Duration> stepTime, Consumer<Input> node) {
    this.events = events;
    this.stepTime = stepTime;
    this.node = node;
  }

  /** Adds an input, and handles it as soon as possible. */
  void put(Input input) {
    (input.isUrgent() ? urgent : ordinary).add(input);
    work();
  }

  /**
   * Pauses the process until the returned action runs. If there are several pauses, the process
   * resumes when all of them have ended.
   */
  Runnable pause() {
    pauses++;
    return new Runnable() {
      private boolean ended;

      @Override
      public void run() {
        if (!ended) {
          ended = true;
          pauses--;
          work();
          while (pauses == 0 && !frozen.isEmpty()) {
            frozen.remove().run();
          }
        }
      }
    };
  }

  /** Runs an action of another thread now or, if the process is paused, when it resumes. */
  void whenAwake(Runnable action) {
    if (pauses == 0) {
      action.run();
    } else {
      frozen.add(action);
    }
  }

  /** Makes the current step take longer. */
  void spend(long nanos) {
    busyUntilNanos += nanos;
  }

  boolean isPaused() {
    return pauses > 0;
  }

  /** Returns the number of queued inputs. */
  int waiting() {
    return urgent.size() + ordinary.size();
  }

  private void work() {
    while (waiting() > 0 && pauses == 0 && !isStepping && !isBusy()) {
      step(urgent.isEmpty() ? ordinary.remove() : urgent.remove());
    }
  }

  private void step(Input input) {
    isStepping = true;
    busyUntilNanos = events.elapsedNanos() + stepTime.get().toNanos();
    try {
      node.accept(input);
    } finally {
      isStepping = false;
    }
  }

  /**
   * Returns whether the node is still busy with the last input. If so, schedules input handling to
   * resume when the node has finished.
   */
  private boolean isBusy() {
    long busyFor = busyUntilNanos - events.elapsedNanos();
    if (busyFor > 0 && !isWakeUpPlanned) {
      isWakeUpPlanned = true;
      events.planNanos(
          busyFor,
          () -> {
            isWakeUpPlanned = false;
            work();
          });
    }
    return busyFor > 0;
  }
}
