// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.recording;

import dev.hearsay.domain.InternalApi;
import java.util.List;

/**
 * The result of one step of a node.
 *
 * @param answers the answers from the ports during the step, in order: each random number and, for
 *     each write, whether the link accepts more data (1) or not (0)
 * @param fingerprint the first 64 bits of a SHA-256 hash of all effects of this step and the
 *     preceding steps
 * @param thrown the class name of the exception that aborted the step, or empty if there was none
 */
@InternalApi
public record StepResult(List<Long> answers, long fingerprint, String thrown) {

  /** Makes an unmodifiable copy of the answers. */
  public StepResult {
    answers = List.copyOf(answers);
  }
}
