// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.recording;

import dev.hearsay.application.node.Input;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.discovery.SelfDescription;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.time.Now;

/**
 * An entry in a recording. The first entry describes the newly created node. The following entries
 * record the node's start and then each of its steps, with a {@link Checkpoint} at regular
 * intervals. The last entry is an end marker.
 */
@InternalApi
public sealed interface Entry {

  /**
   * The first entry, which records the creation of the node.
   *
   * @param settings the node's settings
   * @param strategy the name of the node's block push strategy, which may differ from the one in
   *     the settings
   * @param self the node's description of itself, including its identity but not its private key
   * @param org the organization of the node's identity
   * @param now the creation time
   * @param result the result of creating the node
   */
  record Made(
      NodeSettings settings,
      String strategy,
      SelfDescription self,
      OrgId org,
      Now now,
      StepResult result)
      implements Entry {}

  /** The node was started. */
  record Started(Now now, StepResult result) implements Entry {}

  /** The node handled an input. */
  record Stepped(Input input, Now now, StepResult result) implements Entry {}

  /**
   * The state of the node after a number of inputs.
   *
   * @param stateHash the hash returned by {@link StepObserver#stateHash}
   */
  record Checkpoint(long inputs, Bytes stateHash) implements Entry {}

  /**
   * The last entry.
   *
   * @param inputs the number of recorded inputs
   * @param stateHash the hash of the node's final state, or empty if the node kept running
   * @param detail a one-line explanation for the operator, or empty if the reason is sufficient
   */
  record Ended(EndReason reason, long inputs, Bytes stateHash, String detail) implements Entry {}

  /** The reason why a recording ended. */
  enum EndReason {
    /** The node was stopped. */
    STOPPED,
    /** A step threw an exception, which stopped the node. */
    BUG,
    /** The disk could not keep up with the node. The node continued without recording. */
    TOO_SLOW,
    /** An input could not be encoded. The node continued without recording. */
    UNWRITABLE
  }
}
