// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.trust;

import dev.hearsay.domain.message.Rejection;

/**
 * The result of verifying a message or a block.
 *
 * @param <V> the type that proves an item was verified
 */
public sealed interface VerificationResult<V> {

  /** The message was signed by its author, or the block satisfies its channel's policy. */
  record Passed<V>(V verified) implements VerificationResult<V> {}

  /**
   * The message or block was rejected.
   *
   * @param detail a one-line description for the log
   */
  record Failed<V>(Rejection reason, String detail) implements VerificationResult<V> {}
}
