// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.application.node.AckReport;

/** Thrown when a message was sent, but fewer peers acknowledged it than required. */
public final class NotEnoughAcksException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final transient AckReport report;

  /** Creates an exception for a send operation whose result was {@code report}. */
  public NotEnoughAcksException(SendCriteria criteria, AckReport report) {
    super(
        "%s acknowledgments are needed%s: %s"
            .formatted(criteria.minAck(), criteria.whereText(), report.toJson()));
    this.report = report;
  }

  /** Returns the acknowledgments that were received. */
  public AckReport report() {
    return report;
  }
}
