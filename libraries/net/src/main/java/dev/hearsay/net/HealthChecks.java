// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.net;

import dev.hearsay.pki.FailureText;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.nio.channels.ClosedChannelException;
import java.util.regex.Pattern;

/**
 * Recognizes the ways in which a load balancer's health check ends an inbound connection, so that
 * no transport reports it as a rejected peer. A health check disconnects, or completes its part of
 * the TLS handshake without a certificate. It never presents a bad certificate or sends garbage.
 */
public final class HealthChecks {

  /** Matches a reset that an adapter reports only as text, and the alerts of an orderly close. */
  private static final Pattern DISCONNECTED =
      Pattern.compile("Connection reset|Broken pipe|close_notify|user_canceled");

  /** Matches the messages of BoringSSL and the JDK for a client that sent no certificate. */
  private static final Pattern NO_CERTIFICATE =
      Pattern.compile("PEER_DID_NOT_RETURN_A_CERTIFICATE|Empty client certificate chain");

  private HealthChecks() {}

  /** Returns whether a failure means only that the connection was closed or reset. */
  public static boolean isDisconnect(Throwable failure) {
    Throwable root = FailureText.root(failure);
    return root instanceof EOFException
        || root instanceof SocketException
        || root instanceof ClosedChannelException
        || isSocketError(root)
        || DISCONNECTED.matcher(String.valueOf(root.getMessage())).find();
  }

  /**
   * Returns whether the operating system failed a read or write. Where a {@code Socket} throws a
   * {@link SocketException}, a channel throws a plain {@link IOException} in the user's language,
   * so only the exception's origin identifies it. Netty's native transports have their own type.
   */
  private static boolean isSocketError(Throwable failure) {
    StackTraceElement[] frames = failure.getStackTrace();
    return failure.getClass().getSimpleName().equals("NativeIoException")
        || (failure instanceof IOException
            && frames.length > 0
            && frames[0].getClassName().equals("sun.nio.ch.SocketDispatcher"));
  }

  /** Returns whether a TLS handshake failed because the client presented no certificate. */
  public static boolean isMissingCertificate(Throwable failure) {
    return NO_CERTIFICATE.matcher(String.valueOf(FailureText.root(failure).getMessage())).find();
  }
}
