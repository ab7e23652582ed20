// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.follower;

/**
 * Thrown when a {@link CommitTarget} rejects a block even though the orderers signed it. The
 * channel cannot continue with this block, and no other peer can supply a better one.
 */
public final class RefusedBlockException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /**
   * Creates an exception for a rejected block.
   *
   * @param message a single line that identifies the block and says why it was rejected
   */
  public RefusedBlockException(String message) {
    super(message);
  }
}
