// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.fault;

import dev.hearsay.domain.port.Randomness;
import dev.hearsay.testkit.commit.SimulatedCommitter;
import dev.hearsay.testkit.commit.SimulatedCommitter.Step;
import dev.hearsay.testkit.commit.SimulatedDisk.Failure;
import dev.hearsay.testkit.simulation.SimulatedNode;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Faults in the commit path. */
final class CommitFaults {

  static final List<FaultKind> KINDS =
      List.of(
          FaultKind.CRASH_IN_COMMIT,
          FaultKind.NEWER_JOIN_BLOCK,
          FaultKind.FULL_DISK,
          FaultKind.LOST_DISK);

  private static final int MAX_ROOM = 4;

  private final Function<SimulatedNode, SimulatedCommitter> committers;

  private CommitFaults(Function<SimulatedNode, SimulatedCommitter> committers) {
    this.committers = committers;
  }

  static Map<FaultKind, FaultAction> all(Function<SimulatedNode, SimulatedCommitter> committers) {
    CommitFaults faults = new CommitFaults(committers);
    Map<FaultKind, FaultAction> all = new EnumMap<>(FaultKind.class);
    all.put(FaultKind.CRASH_IN_COMMIT, faults::crashInCommit);
    all.put(FaultKind.NEWER_JOIN_BLOCK, faults::newerJoinBlock);
    all.put(FaultKind.FULL_DISK, faults::fullDisk);
    all.put(FaultKind.LOST_DISK, faults::lostDisk);
    return all;
  }

  private FaultAction.Undo crashInCommit(FaultContext context, Fault fault) {
    SimulatedNode target = context.target(fault);
    List<FaultAction.Undo> crashes = new ArrayList<>();
    Runnable cancel =
        committers
            .apply(target)
            .breakAt(
                oneOf(Step.values(), context.randomness(fault)),
                () -> {
                  context.count(fault.kind());
                  crashes.add(context.downtime().crash(target));
                });
    return () -> {
      cancel.run();
      crashes.forEach(FaultAction.Undo::end);
    };
  }

  /**
   * Restarts the node with a newer join block. The fault is counted only if the ledger has not yet
   * reached that block.
   */
  private FaultAction.Undo newerJoinBlock(FaultContext context, Fault fault) {
    SimulatedNode target = context.target(fault);
    FaultAction.Undo restart = context.downtime().crash(target);
    return () -> {
      context.count(fault.kind(), committers.apply(target).fetchJoinBlock() ? 1 : 0);
      restart.end();
    };
  }

  /**
   * Restarts the node with an empty disk. Half of the time, the node crashes again while it is
   * backfilling. The fault is counted only if there is anything to backfill.
   */
  private FaultAction.Undo lostDisk(FaultContext context, Fault fault) {
    SimulatedNode target = context.target(fault);
    SimulatedCommitter committer = committers.apply(target);
    FaultAction.Undo restart = context.downtime().crash(target);
    return () -> {
      boolean backfills = committer.replaceDisk();
      context.count(fault.kind(), backfills ? 1 : 0);
      if (backfills && context.randomness(fault).nextInt(2) == 0) {
        var ignored =
            committer.breakAt(Step.AFTER_BACKFILL, () -> context.downtime().crash(target).end());
      }
      restart.end();
    };
  }

  /** Fills the node's disk and counts each failed write. */
  private FaultAction.Undo fullDisk(FaultContext context, Fault fault) {
    Randomness randomness = context.randomness(fault);
    Runnable free =
        committers
            .apply(context.target(fault))
            .disk()
            .fill(
                oneOf(Failure.values(), randomness),
                randomness.nextInt(MAX_ROOM),
                () -> context.count(fault.kind()));
    return free::run;
  }

  private static <T> T oneOf(T[] values, Randomness randomness) {
    return values[randomness.nextInt(values.length)];
  }
}
