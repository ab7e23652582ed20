// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import io.grpc.Status;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A formatter that turns a gRPC status into one log line with the code, description and root cause.
 * Remote nodes control parts of the text, so it is truncated and control characters are removed.
 */
final class StatusText {

  private static final int MAX_LENGTH = 300;
  private static final int MAX_CAUSES = 10;
  private static final String TOO_LARGE = "essage exceeds maximum size";

  /**
   * The start of the error message for non-TLS input. In the full error message, this text is
   * followed by the first bytes that could not be parsed.
   */
  private static final String NOT_TLS = "not an SSL/TLS record";

  /**
   * Matches errors about an untrusted CA. The second alternative occurs if a CA has the name of a
   * trusted CA but a different key.
   */
  private static final Pattern UNKNOWN_AUTHORITY =
      Pattern.compile(
          "unable to find valid certification path|Path does not chain with any of the trust");

  /** Matches the certificate alerts of RFC 8446 §6.2, as the JDK and BoringSSL print them. */
  private static final Pattern CERTIFICATE_REFUSED =
      Pattern.compile(
          "unknown_ca|bad_certificate|certificate_(unknown|expired|required|revoked)",
          Pattern.CASE_INSENSITIVE);

  /** Matches the alert for an internal error on the remote side, as both libraries print it. */
  private static final Pattern INTERNAL_ERROR =
      Pattern.compile("alert.{0,80}internal_error", Pattern.CASE_INSENSITIVE);

  /**
   * gRPC's description for every connection failure. The details are in the exception that is
   * attached to the status as its cause.
   */
  private static final String IO_EXCEPTION = "io exception";

  private static final Pattern CONTROL = Pattern.compile("[\\p{Cntrl}\\u2028\\u2029]+");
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
    return oneLine(cause == null ? text : with(text, rootCause(cause)));
  }

  /** Formats the root cause of a failure. */
  static String of(Throwable failure) {
    return oneLine(rootCause(failure));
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
    String clean =
        CONTROL.matcher(CHANNEL_PIPELINE.matcher(text).replaceAll("")).replaceAll(" ").strip();
    return clean.length() <= MAX_LENGTH ? clean : clean.substring(0, MAX_LENGTH) + "…";
  }

  private static String rootCause(Throwable cause) {
    Throwable root = cause;
    Throwable next = cause.getCause();
    for (int depth = 0; next != null && depth < MAX_CAUSES; depth++) {
      root = next;
      next = root.getCause();
    }
    String message = root.getMessage();
    return message == null ? root.getClass().getSimpleName() : explained(message);
  }

  /** Translates the error messages of the TLS libraries into plain language. */
  private static String explained(String message) {
    if (message.startsWith(NOT_TLS)) {
      return "the other side does not use TLS";
    }
    if (UNKNOWN_AUTHORITY.matcher(message).find()) {
      return "the other side's TLS certificate was not issued by a CA that this node trusts";
    }
    if (INTERNAL_ERROR.matcher(message).find()) {
      return "the other side aborted the handshake because of an internal error; see its log";
    }
    Matcher refusal = CERTIFICATE_REFUSED.matcher(message);
    return refusal.find()
        ? "the other side does not accept this node's TLS certificate (%s)"
            .formatted(refusal.group().toLowerCase(Locale.ROOT))
        : message;
  }

  private static String with(String text, @Nullable String part) {
    return part == null || part.isBlank() ? text : text + ": " + part;
  }
}
