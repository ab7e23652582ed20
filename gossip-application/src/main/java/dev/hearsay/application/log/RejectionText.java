// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.application.log;

import dev.hearsay.domain.message.Rejection;

/**
 * Describes a rejection for the operator: received data was rejected, a message was not sent or not
 * delivered, or a connection was not established.
 */
final class RejectionText {
  private static final String REJECTED = "rejected data from";

  private RejectionText() {}

  static String of(Rejection reason, String peer, String detail) {
    return effect(reason, detail) + " " + peer + ": " + reason.explained(detail);
  }

  private static String effect(Rejection reason, String detail) {
    return switch (reason) {
      // The source of a rejected block is its sender, not the subscription that is full.
      case SUBSCRIBER_FULL -> detail.startsWith("block ") ? REJECTED : "not delivered to";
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
      default -> REJECTED;
    };
  }
}
