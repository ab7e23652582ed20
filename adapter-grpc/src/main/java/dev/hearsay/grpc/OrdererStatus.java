// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import dev.hearsay.domain.event.DeliveryEnd;
import dev.hearsay.domain.port.OrdererClient.DeliverRequest;

/**
 * An interpreter for the status codes with which orderers end a delivery (orderer delivery §11).
 */
final class OrdererStatus {

  private OrdererStatus() {}

  /** Maps a {@code common.Status} code to the reason why the delivery ended. */
  static DeliveryEnd end(int code) {
    return switch (code) {
      case 200 -> DeliveryEnd.SUCCESS;
      case 400 -> DeliveryEnd.BAD_REQUEST;
      case 403 -> DeliveryEnd.FORBIDDEN;
      case 404 -> DeliveryEnd.NOT_FOUND;
      case 503 -> DeliveryEnd.SERVICE_UNAVAILABLE;
      default -> DeliveryEnd.OTHER_STATUS;
    };
  }

  /** Returns a one-line explanation that lists the likely causes. */
  static String explain(int code, DeliverRequest request) {
    return switch (end(code)) {
      case SUCCESS -> "SUCCESS: the orderer stopped sending, although all blocks were requested";
      case BAD_REQUEST ->
          "BAD_REQUEST: this machine's clock differs from the orderer's by more than 15 minutes, or"
              + " the orderer sees a TLS certificate other than this node's, for example because of"
              + " a proxy";
      case FORBIDDEN ->
          "FORBIDDEN: this node may not read channel %s: its organization is not a member, its"
                  .formatted(request.channel())
              + " certificate has expired or been revoked, it does not satisfy the channel's"
              + " Readers policy, or the channel is in maintenance mode";
      case NOT_FOUND ->
          "NOT_FOUND: the orderer does not have channel "
              + request.channel()
              + (request instanceof DeliverRequest.Range range
                  ? ", or does not yet have all blocks below "
                      + Long.toUnsignedString(range.first())
                  : "");
      case SERVICE_UNAVAILABLE -> DeliveryEnd.SERVICE_UNAVAILABLE.describe();
      default -> "status " + code + ": see the orderer's log";
    };
  }
}
