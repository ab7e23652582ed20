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

  static Runnable crash(FaultContext context, Fault fault) {
    return context.downtime().crash(countedTarget(context, fault));
  }

  static Runnable restart(FaultContext context, Fault fault) {
    return context.downtime().stop(countedTarget(context, fault));
  }

  static Runnable newIdentity(FaultContext context, Fault fault) {
    SimulatedNode target = countedTarget(context, fault);
    Runnable undo = context.downtime().crash(target);
    target.renew(context.newIdentity(target));
    return undo;
  }

  /** Pauses the node and counts the inputs that had to wait. */
  static Runnable pause(FaultContext context, Fault fault) {
    SimulatedNode target = context.target(fault);
    if (!target.isRunning()) {
      return () -> {};
    }
    Runnable resume = target.pause();
    return () -> {
      context.count(fault.kind(), target.waitingInputs());
      resume.run();
    };
  }

  static Runnable slowNode(FaultContext context, Fault fault) {
    SimulatedNode target = countedTarget(context, fault);
    Duration perStep = fault.portionOf(SLOWEST_STEP);
    target.slowDown(perStep);
    return () -> target.slowDown(perStep.negated());
  }

  static Runnable clockJump(FaultContext context, Fault fault) {
    SimulatedNode target = countedTarget(context, fault);
    Duration distance = fault.portionOf(LONGEST_JUMP);
    Duration jump = isForward(context, fault) ? distance : distance.negated();
    target.clock().jump(jump);
    return () -> target.clock().jump(jump.negated());
  }

  static Runnable clockDrift(FaultContext context, Fault fault) {
    SimulatedNode target = countedTarget(context, fault);
    int amount = Math.ceilDiv(LARGEST_DRIFT * fault.strength(), Fault.FULL_STRENGTH);
    int drift = isForward(context, fault) ? amount : -amount;
    target.clock().drift(drift);
    return () -> target.clock().drift(-drift);
  }

  /** Returns the fault's target node, and counts an effect if that node is running. */
  private static SimulatedNode countedTarget(FaultContext context, Fault fault) {
    SimulatedNode target = context.target(fault);
    context.count(fault.kind(), target.isRunning() ? 1 : 0);
    return target;
  }

  private static boolean isForward(FaultContext context, Fault fault) {
    return context.randomness(fault).nextInt(2) == 0;
  }
}
