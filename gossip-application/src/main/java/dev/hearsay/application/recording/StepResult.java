// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.recording;

import dev.hearsay.domain.InternalApi;
import java.util.List;

/**
 * The result of one step of a node.
 *
 * @param answers the answers of the ports during the step, in order: each random number, and for
 *     each write whether the link accepts more (1) or not (0)
 * @param fingerprint the first 64 bits of a SHA-256 over all effects of this step and of those
 *     before it
 * @param thrown the class of the exception that ended the step; empty if there was none
 */
@InternalApi
public record StepResult(List<Long> answers, long fingerprint, String thrown) {

  /** Keeps an unmodifiable copy. */
  public StepResult {
    answers = List.copyOf(answers);
  }
}
