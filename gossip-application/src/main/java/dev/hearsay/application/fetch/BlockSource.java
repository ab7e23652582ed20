// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.fetch;

import java.time.Duration;
import java.util.function.Consumer;

/** A group of peers or orderers from which batches of blocks can be fetched. */
public interface BlockSource {
  /** How long a source may send nothing before it counts as silent. */
  Duration SILENCE = Duration.ofSeconds(3);

  /** How often to check whether a batch is still arriving. */
  Duration RECHECK = Duration.ofSeconds(1);

  /**
   * Starts to fetch one batch from one member of the group.
   *
   * @param onSilence called if the source falls silent before the batch is finished
   * @param done receives the result
   * @return false if no member can be asked right now
   */
  boolean fetch(FetchTarget target, Runnable onSilence, Consumer<BatchResult> done);
}
