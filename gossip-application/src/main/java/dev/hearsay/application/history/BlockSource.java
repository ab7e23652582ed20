// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.history;

import java.util.function.Consumer;

/** A group of peers or orderers from which batches of blocks can be fetched. */
interface BlockSource {

  /**
   * Starts to fetch one batch from one member of the group.
   *
   * @param done receives the result
   * @return false if no member can be asked right now
   */
  boolean fetch(FetchTarget target, Consumer<BatchResult> done);
}
