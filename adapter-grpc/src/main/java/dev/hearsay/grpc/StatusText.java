// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import dev.hearsay.pki.FailureText;
import io.grpc.Status;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A formatter that turns a gRPC status into one log line with the code, description and root cause.
 * Remote nodes control parts of the text, so it is truncated and control characters are removed.
 */
final class StatusText {

  private static final String TOO_LARGE = "essage exceeds maximum size";

  /**
   * gRPC's description for every connection failure. The details are in the exception that is
   * attached to the status as its cause.
   */
  private static final String IO_EXCEPTION = "io exception";

  private static final Pattern CHANNEL_PIPELINE =
      Pattern.compile("(?:(?<!\\s)\\s++)?Channel Pipeline: \\[[^]]*+]?");

  private StatusText() {}

  static String of(Status status) {
    Throwable cause = status.getCause();
    String description = status.getDescription();
    if (cause != null && description != null && IO_EXCEPTION.equals(oneLine(description))) {
      return of(cause);
    }
    String text = with(status.getCode().name(), description);
    return oneLine(cause == null ? text : with(text, FailureText.rootCause(cause)));
  }

  /** Formats the root cause of a failure. */
  static String of(Throwable failure) {
    return oneLine(FailureText.rootCause(failure));
  }

  /** Returns whether gRPC closed the call because a received message exceeded the size limit. */
  static boolean isMessageTooLarge(Status status) {
    String description = status.getDescription();
    return status.getCode() == Status.Code.RESOURCE_EXHAUSTED
        && description != null
        && description.contains(TOO_LARGE);
  }

  /** Removes line breaks and other control characters, and truncates the text to 300 characters. */
  static String oneLine(String text) {
    return FailureText.oneLine(CHANNEL_PIPELINE.matcher(text).replaceAll(""));
  }

  private static String with(String text, @Nullable String part) {
    return part == null || part.isBlank() ? text : text + ": " + part;
  }
}
