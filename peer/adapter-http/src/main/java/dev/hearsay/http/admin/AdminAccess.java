// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.http.admin;

import com.sun.net.httpserver.HttpHandler;
import java.net.InetSocketAddress;

/**
 * Decides which clients may use the admin API's restricted routes, and owns the {@link AdminToken}
 * that identifies the node's user. Thread-safe.
 */
final class AdminAccess implements AutoCloseable {
  private enum Policy {
    /** The TLS handshake has already checked the client. */
    TLS,
    /** Any local client may read and make changes. */
    PUBLIC_ON_LOOPBACK,
    /** Any client may read and make changes, except for the web pages of other sites. */
    PUBLIC,
    /** Any local client may read, but a change requires the token. */
    TOKEN_FOR_CHANGES,
    /** Every request requires the token. */
    TOKEN
  }

  private final Policy policy;
  private final AdminToken token;

  /**
   * Chooses the policy for a server.
   *
   * @param isPublic whether the restricted routes are served without the token
   */
  AdminAccess(InetSocketAddress address, boolean hasTls, boolean isPublic, AdminToken token) {
    boolean isLoopback = !address.isUnresolved() && address.getAddress().isLoopbackAddress();
    if (hasTls) {
      policy = Policy.TLS;
    } else if (isPublic) {
      policy = isLoopback ? Policy.PUBLIC_ON_LOOPBACK : Policy.PUBLIC;
    } else {
      policy = isLoopback ? Policy.TOKEN_FOR_CHANGES : Policy.TOKEN;
    }
    this.token = token;
  }

  /**
   * Wraps a handler so that requests that the policy does not allow are rejected with status 403.
   */
  HttpHandler restrict(HttpHandler handler) {
    return switch (policy) {
      case TLS -> handler;
      case PUBLIC_ON_LOOPBACK -> LocalRequests.only(handler);
      case PUBLIC -> LocalRequests.withoutForeignOrigin(handler);
      case TOKEN_FOR_CHANGES -> LocalRequests.only(token.requireForChanges(handler));
      case TOKEN -> token.require(handler);
    };
  }

  /**
   * Writes the token now if every restricted request requires it. Otherwise, the token is written
   * when a client first needs it.
   *
   * @return false if the token is required now and cannot be written
   */
  boolean prepareToken() {
    return policy != Policy.TOKEN || token.write().isPresent();
  }

  /** Deletes the token's file. */
  @Override
  public void close() {
    token.close();
  }
}
