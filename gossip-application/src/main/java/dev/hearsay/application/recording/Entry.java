// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.recording;

import dev.hearsay.application.node.Input;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.discovery.SelfDescription;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.time.Now;

/**
 * An entry of a recording. The first one describes the created node; its start and its steps
 * follow, with a {@link Checkpoint} at regular intervals, and its end.
 */
@InternalApi
public sealed interface Entry {

  /**
   * The first entry: the node was created.
   *
   * @param settings its settings
   * @param strategy the name of its strategy for blocks, which may be none of the settings
   * @param self its description of itself, with its identity but without private key
   * @param org the organization of its identity
   * @param now the time of creation
   * @param result the result of the creation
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
   * @param stateHash as {@link StepObserver#stateHash} returns it
   */
  record Checkpoint(long inputs, Bytes stateHash) implements Entry {}

  /**
   * The last entry.
   *
   * @param inputs how many inputs were recorded
   * @param stateHash the state of the node at that time; empty if the node continued
   * @param detail one line for the operator; empty if the reason is enough
   */
  record Ended(EndReason reason, long inputs, Bytes stateHash, String detail) implements Entry {}

  /** Why a recording ended. */
  enum EndReason {
    /** The node was stopped. */
    STOPPED,
    /** A step threw an exception, which ended the node. */
    BUG,
    /** The disk was slower than the node. The node continued without recording. */
    TOO_SLOW,
    /** An input could not be encoded. The node continued without recording. */
    UNWRITABLE
  }
}
