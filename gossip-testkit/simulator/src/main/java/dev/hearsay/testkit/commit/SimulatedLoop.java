// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.commit;

import dev.hearsay.application.loop.EventLoop;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.domain.time.Now;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;

/** An event loop in virtual time that belongs to one process of a node, and ends with it. */
public final class SimulatedLoop implements EventLoop {

  private final Simulation simulation;
  private final SimulatedNode node;
  private final int process;
  private final Randomness randomness;
  private final int maxStepMicros;
  private final Queue<Runnable> actions = new ArrayDeque<>();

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
      simulation.plan(delay, () -> execute(action));
      return;
    }
    actions.add(action);
    if (actions.size() == 1) {
      planNext();
    }
  }

  private void planNext() {
    simulation.plan(
        Duration.ofNanos(1_000L * randomness.nextInt(maxStepMicros)),
        () -> {
          call(actions.element());
          actions.remove();
          if (!actions.isEmpty()) {
            planNext();
          }
        });
  }

  @Override
  public void call(Runnable action) {
    if (isAlive()) {
      action.run();
    }
  }
}
