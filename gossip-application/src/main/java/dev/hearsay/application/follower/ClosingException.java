// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.follower;

import dev.hearsay.domain.InternalApi;

/**
 * Stops a {@link Follower} without an error before it appends a block, because the node is closing.
 */
@InternalApi
public final class ClosingException extends IllegalStateException {
  private static final long serialVersionUID = 1L;

  /** Creates the exception. */
  public ClosingException() {
    super("the node is closing");
  }
}
