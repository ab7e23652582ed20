// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.application.log;

import dev.hearsay.domain.message.Rejection;

/**
 * Describes a rejection for the operator: received data was rejected, a message was not sent, a
 * connection was not established, a block is missing, or the application cannot keep up.
 */
final class RejectionText {

  private RejectionText() {}

  static String of(Rejection reason, String peer, String detail) {
    return effect(reason) + " " + peer + ": " + reason.explained(detail);
  }

  private static String effect(Rejection reason) {
    return switch (reason) {
      case SUBSCRIBER_FULL -> "the application cannot keep up with";
      case WAITING_FOR_BLOCK -> "no room for later blocks from";
      case LANE_FULL, NO_ROUTE, UNREACHABLE, TOO_MANY_PENDING_ACKS -> "not sent to";
      case HANDSHAKE_EXPECTED,
          HANDSHAKE_TIMEOUT,
          TLS_BINDING_MISMATCH,
          NO_TLS_CERTIFICATE,
          TLS_HANDSHAKE_FAILED,
          UNEXPECTED_PEER,
          SELF_CONNECTION,
          TOO_MANY_LINKS,
          WRONG_ORGANIZATION,
          NOT_DISCLOSABLE ->
          "no connection with";
      default -> "rejected data from";
    };
  }
}
