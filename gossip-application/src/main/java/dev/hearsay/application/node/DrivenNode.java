// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.node;

import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.BlockReader;
import dev.hearsay.domain.time.Now;
import java.util.function.Function;

/**
 * The interface through which a node is run. It is implemented by the node itself, or by a wrapper
 * that observes the node's inputs and outputs. {@link #start} and {@link #step} must not be called
 * concurrently.
 */
public interface DrivenNode {

  /** Starts the node, causing it to send its first messages. */
  void start(Now moment);

  /** Handles one input. */
  void step(Input input, Now moment);

  /**
   * Updates {@link #view()}. Called when no other input is pending, so that one update covers many
   * steps. A step that stops the node or produces replies for the application updates the view
   * itself.
   */
  void show();

  /**
   * Sets the ledgers from which the node serves requests for old blocks. Call this before starting
   * the node. If it is never called, the node serves blocks from memory only.
   *
   * @param ledgers looks up a channel's ledger; it is called outside the node loop, and the ledgers
   *     must not throw
   */
  default void readBlocksFrom(Function<ChannelId, BlockReader> ledgers) {}

  /**
   * Returns false if a new ledger height may wait for the next input, because no peer awaits it.
   */
  default boolean isHeightAwaited() {
    return true;
  }

  /** Returns the state of the node as of the last update. Thread-safe. */
  NodeView view();
}
