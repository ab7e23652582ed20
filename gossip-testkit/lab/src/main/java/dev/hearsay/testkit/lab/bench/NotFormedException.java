// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.bench;

/** Thrown when the members do not discover each other in time, so nothing can be measured. */
final class NotFormedException extends Exception {
  private static final long serialVersionUID = 1L;

  NotFormedException(String line) {
    super(line);
  }
}
