// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.commit;

import dev.hearsay.application.eventloop.EventLoop;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.domain.time.Now;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * An event loop in virtual time that belongs to one process of a node. It pauses and ends with that
 * process.
 *
 * <p>The simulation has only one thread, so a blocking call returns immediately and is charged to
 * the loop with {@link #block}. The loop's next action waits until that time has passed, and so
 * does everything that the current action passes to {@link #emit} after the call.
 */
public final class SimulatedLoop implements EventLoop {

  private final Simulation simulation;
  private final SimulatedNode node;
  private final int process;
  private final Randomness randomness;
  private final int maxStepMicros;
  private final Queue<Runnable> actions = new ArrayDeque<>();
  private Duration blockedUntil = Duration.ZERO;
  private boolean isInAction;

  /**
   * Creates a loop for the running process of a node.
   *
   * @param maxStepMicros the limit on the random pause before each action, in which the node can
   *     run or crash
   */
  public SimulatedLoop(Simulation simulation, SimulatedNode node, String name, int maxStepMicros) {
    this.simulation = simulation;
    this.node = node;
    this.process = node.starts();
    this.randomness = simulation.randomness(name + " of " + node.name() + "/" + process);
    this.maxStepMicros = maxStepMicros;
  }

  /** Returns whether the process is still running. */
  boolean isAlive() {
    return node.isRunning() && node.starts() == process;
  }

  /** Accounts for a blocking call that takes the given time. */
  void block(Duration time) {
    blockedUntil = freeAt().plus(time);
  }

  /** Returns the simulation time at which all blocking calls so far will have returned. */
  Duration freeAt() {
    return isBlocked() ? blockedUntil : simulation.elapsed();
  }

  boolean isBlocked() {
    return blockedUntil.compareTo(simulation.elapsed()) > 0;
  }

  /** Runs an effect on the outside world once the caller's blocking calls have returned. */
  void emit(Runnable effect) {
    if (isInAction && isBlocked()) {
      simulation.plan(untilFree(), () -> call(effect));
    } else {
      call(effect);
    }
  }

  private Duration untilFree() {
    return freeAt().minus(simulation.elapsed());
  }

  @Override
  public Now now() {
    return node.clock().now();
  }

  @Override
  public Randomness randomness() {
    return randomness;
  }

  @Override
  public void after(Duration delay, Runnable action) {
    if (delay.isPositive()) {
      emit(() -> simulation.plan(delay, () -> execute(action)));
      return;
    }
    actions.add(action);
    if (actions.size() == 1) {
      planNext();
    }
  }

  private void planNext() {
    simulation.plan(
        untilFree().plusNanos(1_000L * randomness.nextInt(maxStepMicros)),
        () -> call(() -> node.whenAwake(this::runNext)));
  }

  private void runNext() {
    isInAction = true;
    call(actions.element());
    isInAction = false;
    actions.remove();
    if (!actions.isEmpty()) {
      planNext();
    }
  }

  @Override
  public void call(Runnable action) {
    if (isAlive()) {
      action.run();
    }
  }
}
