// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.fault;

import dev.hearsay.testkit.simulation.SimulatedNode;
import java.time.Duration;

/** Faults that affect a node's process and clocks. */
final class NodeFaults {

  private static final Duration SLOWEST_STEP = Duration.ofMillis(20);
  private static final Duration LONGEST_JUMP = Duration.ofDays(1);
  private static final int LARGEST_DRIFT = 100;

  private NodeFaults() {}

  static Runnable crash(FaultContext context) {
    return context.downtime().crash(countedTarget(context));
  }

  static Runnable restart(FaultContext context) {
    return context.downtime().stop(countedTarget(context));
  }

  static Runnable newIdentity(FaultContext context) {
    SimulatedNode target = countedTarget(context);
    Runnable undo = context.crash();
    target.renew(context.newIdentity(target));
    return undo;
  }

  /** Pauses the node and counts the inputs that had to wait. */
  static Runnable pause(FaultContext context) {
    SimulatedNode target = context.target();
    if (!target.isRunning()) {
      return () -> {};
    }
    Runnable resume = target.pause();
    return () -> {
      context.count(target.waitingInputs());
      resume.run();
    };
  }

  static Runnable slowNode(FaultContext context) {
    SimulatedNode target = countedTarget(context);
    Duration perStep = context.fault().portionOf(SLOWEST_STEP);
    target.slowDown(perStep);
    return () -> target.slowDown(perStep.negated());
  }

  static Runnable clockJump(FaultContext context) {
    SimulatedNode target = countedTarget(context);
    Duration distance = context.fault().portionOf(LONGEST_JUMP);
    Duration jump = isForward(context) ? distance : distance.negated();
    target.clock().jump(jump);
    return () -> target.clock().jump(jump.negated());
  }

  static Runnable clockDrift(FaultContext context) {
    SimulatedNode target = countedTarget(context);
    int amount = Math.ceilDiv(LARGEST_DRIFT * context.fault().strength(), Fault.FULL_STRENGTH);
    int drift = isForward(context) ? amount : -amount;
    target.clock().drift(drift);
    return () -> target.clock().drift(-drift);
  }

  /** Returns the fault's target node, and counts an effect if that node is running. */
  private static SimulatedNode countedTarget(FaultContext context) {
    SimulatedNode target = context.target();
    context.count(target.isRunning() ? 1 : 0);
    return target;
  }

  private static boolean isForward(FaultContext context) {
    return context.randomness().nextInt(2) == 0;
  }
}
