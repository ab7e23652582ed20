// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.pki;

import dev.hearsay.domain.limit.PrintableText;
import dev.hearsay.domain.port.TlsFailure;
import java.nio.channels.UnsupportedAddressTypeException;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A formatter that describes connection failures, especially TLS failures, for the log. */
public final class FailureText {

  /** Describes a server that has ended a plaintext connection without speaking the protocol. */
  public static final String MAY_EXPECT_TLS = "the other side may use TLS, but this node does not";

  /** Describes a TLS handshake that did not finish in time on an open connection. */
  public static final String HANDSHAKE_TIMEOUT =
      "TCP connected, but the TLS handshake timed out; the other side may be overloaded or paused,"
          + " or the network may drop large packets (check the MTU)";

  private static final int MAX_LENGTH = 300;
  private static final int MAX_CAUSES = 10;
  private static final String NO_IPV6 = "IPv6 is not available on this host or in this JVM";

  /** Matches the errors that Netty and the JDK report for input that is not TLS. */
  private static final Pattern NOT_TLS =
      Pattern.compile("not an SSL/TLS record|Unsupported or unrecognized SSL message");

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

  /** Matches the error of Netty's own timer for TLS handshakes. */
  private static final Pattern TIMED_OUT = Pattern.compile("handshake timed out after \\d+ms");

  private FailureText() {}

  /**
   * Removes line breaks and other control characters, and truncates the text to 300 characters.
   * Apply this method to any text that a remote node can influence.
   */
  public static String oneLine(String text) {
    return PrintableText.of(PrintableText.oneLine(text).strip(), MAX_LENGTH);
  }

  /** Describes the root cause of a failure. */
  public static String rootCause(Throwable cause) {
    Throwable root = root(cause);
    String message = root instanceof UnsupportedAddressTypeException ? NO_IPV6 : root.getMessage();
    return Stream.iterate(cause, Objects::nonNull, Throwable::getCause)
        .limit(MAX_CAUSES)
        .flatMap(failure -> Stream.of(failure.getSuppressed()))
        .filter(RefusedChain.class::isInstance)
        .findFirst()
        .map(Throwable::getMessage)
        .orElseGet(() -> message == null ? root.getClass().getSimpleName() : explained(message));
  }

  /** Classifies a failure, or returns empty if there is none or it is not a known TLS failure. */
  public static Optional<TlsFailure> tlsFailure(@Nullable Throwable failure) {
    String message = failure == null ? "" : String.valueOf(root(failure).getMessage());
    if (UNKNOWN_AUTHORITY.matcher(message).find()) {
      return Optional.of(TlsFailure.UNTRUSTED_CERTIFICATE);
    }
    if (INTERNAL_ERROR.matcher(message).find()) {
      return Optional.of(TlsFailure.REMOTE_ERROR);
    }
    return CERTIFICATE_REFUSED.matcher(message).find()
        ? Optional.of(TlsFailure.CERTIFICATE_REJECTED)
        : Optional.empty();
  }

  /** Returns the innermost cause of a failure. */
  public static Throwable root(Throwable cause) {
    Throwable root = cause;
    Throwable next = cause.getCause();
    for (int depth = 0; next != null && depth < MAX_CAUSES; depth++) {
      root = next;
      next = root.getCause();
    }
    return root;
  }

  /** Translates the error messages of the TLS libraries into plain language. */
  private static String explained(String message) {
    if (NOT_TLS.matcher(message).lookingAt()) {
      return "the other side does not use TLS";
    }
    if (TIMED_OUT.matcher(message).matches()) {
      return HANDSHAKE_TIMEOUT;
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
}
