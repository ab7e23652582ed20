// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.application.node.Input;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.port.Scheduler;

/** The input queue of a running node, to which timers and offloaded jobs return. Thread-safe. */
public interface NodeInbox {

  /** The PKI-ID of the node. */
  PkiId node();

  /** Queues an input for the node's thread. */
  void put(Input input);

  /** Whether no input is waiting. */
  boolean isEmpty();

  /** Stops the node because an offloaded job has thrown. */
  void fail(Throwable bug);

  /** The queue's own timers, which need no additional thread. */
  Scheduler<Input.TimerDue> timers();
}
