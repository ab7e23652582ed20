// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.bench;

/** Thrown when nothing can be measured because the members do not discover each other in time. */
final class NotFormedException extends Exception {
  private static final long serialVersionUID = 1L;

  NotFormedException(String line) {
    super(line);
  }
}
