// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.message;

/**
 * The result of decoding: either a value or the reason for the failure.
 *
 * @param <T> the type of the value
 */
public sealed interface Decoded<T> {

  /** Decoding succeeded. */
  record Value<T>(T value) implements Decoded<T> {}

  /**
   * Decoding failed.
   *
   * @param reason the kind of failure
   * @param detail a one-line description for the log
   */
  record Failed<T>(DecodeFailure reason, String detail) implements Decoded<T> {

    /**
     * Returns the failure's name and detail on one line, for use as the detail of a rejection. The
     * name is more specific than the {@link Rejection} under which the failure is counted.
     */
    public String explanation() {
      return detail.isEmpty() ? reason.name() : reason + ": " + detail;
    }
  }
}
