// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.application.loop.SecureRandomness;
import dev.hearsay.application.node.Input;
import dev.hearsay.domain.port.Offload;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.domain.port.Scheduler;

/**
 * The adapters for a running node's loop. Expired timers and the results of offloaded jobs must be
 * delivered to the node that requested them, so these two ports are supplied as factories.
 *
 * @param offload creates the offload that runs the node's slow work
 * @param timers creates the node's scheduler
 * @param randomness a source of random numbers that only this node uses
 */
public record LoopPorts(OffloadFactory offload, SchedulerFactory timers, Randomness randomness) {

  /** Creates the {@link Offload} of a node. */
  @FunctionalInterface
  public interface OffloadFactory {
    /** Returns an offload that puts the results of its jobs into {@code inbox}. */
    Offload<Input> create(NodeInbox inbox);
  }

  /** Creates the {@link Scheduler} of a node. */
  @FunctionalInterface
  public interface SchedulerFactory {
    /** Returns a scheduler that puts expired timers into {@code inbox}. */
    Scheduler<Input.TimerDue> create(NodeInbox inbox);
  }

  /**
   * Returns adapters that use the threads of {@code runtime}, the system clock, and secure random
   * numbers.
   */
  public static LoopPorts defaults(NodeRuntime runtime) {
    return new LoopPorts(
        inbox -> runtime.offload().forNode(inbox.node(), inbox::isEmpty, inbox::put, inbox::fail),
        NodeInbox::timers,
        new SecureRandomness());
  }
}
