// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.recording;

/** Thrown when a file is not a recording, or cannot be replayed by this version of Hearsay. */
public final class NoRecordingException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  /** Creates an exception with a one-line message that identifies the file. */
  public NoRecordingException(String message) {
    super(message);
  }

  /** Creates an exception with a cause and a one-line message that identifies the file. */
  public NoRecordingException(String message, Throwable cause) {
    super(message, cause);
  }
}
