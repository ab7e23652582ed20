// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.bench;

/** Thrown when nothing can be measured because the network does not form or stops working. */
final class NotFormedException extends Exception {
  private static final long serialVersionUID = 1L;

  NotFormedException(String line) {
    super(line);
  }
}
