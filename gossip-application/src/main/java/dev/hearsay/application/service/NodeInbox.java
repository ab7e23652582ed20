// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.application.node.Input;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.port.Scheduler;

/**
 * The input queue of a running node. The queue receives the node's expired timers and the results
 * of its offloaded jobs. Thread-safe.
 */
public interface NodeInbox {

  /** Returns the PKI-ID of the node. */
  PkiId node();

  /** Queues an input for the node's thread. */
  void put(Input input);

  /** Returns whether no inputs are pending. */
  boolean isEmpty();

  /** Stops the node because an offloaded job threw an exception or error. */
  void fail(Throwable bug);

  /** Returns the queue's built-in scheduler, which needs no additional thread. */
  Scheduler<Input.TimerDue> timers();
}
