// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.http.operations;

/** The log levels of the process, written as a Fabric logging specification. Thread-safe. */
public interface LogLevels {

  /** The specification that is in effect. */
  String spec();

  /**
   * Sets the levels of all loggers.
   *
   * @throws IllegalArgumentException if the specification is malformed; no level changes
   */
  void activate(String spec);
}
