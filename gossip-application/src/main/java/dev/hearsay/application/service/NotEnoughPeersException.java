// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

/**
 * Thrown when the number of peers that satisfy the send criteria is less than the required number
 * of acknowledgments. Nothing was sent.
 */
public final class NotEnoughPeersException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final int found;

  /** Creates an exception reporting that only {@code found} peers satisfy the criteria. */
  public NotEnoughPeersException(SendCriteria criteria, int found) {
    super(
        "%s acknowledgments are needed%s, but only %s peers satisfy the criteria"
            .formatted(criteria.minAck(), criteria.whereText(), found));
    this.found = found;
  }

  /** Returns the number of peers that satisfy the criteria. */
  public int found() {
    return found;
  }
}
