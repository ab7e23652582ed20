// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.recording;

/** Thrown when a replayed node behaves differently from the recorded one. */
final class ReplayMismatchException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  /** Creates an exception with a one-line description of the difference. */
  ReplayMismatchException(String message) {
    super(message);
  }
}
