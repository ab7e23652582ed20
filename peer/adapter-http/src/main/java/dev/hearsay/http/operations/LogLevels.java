// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.http.operations;

/** The log levels of the process, expressed as a Fabric logging specification. Thread-safe. */
public interface LogLevels {

  /** Returns the specification that is in effect. */
  String spec();

  /**
   * Sets the levels of all loggers, but never so that the contents of messages are logged.
   *
   * @throws IllegalArgumentException if the specification is malformed, in which case no levels are
   *     changed
   */
  void activate(String spec);
}
