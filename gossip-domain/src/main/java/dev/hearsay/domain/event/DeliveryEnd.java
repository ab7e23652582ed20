// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.event;

import dev.hearsay.domain.InternalApi;

/**
 * The reason why an orderer stopped sending blocks (orderer delivery §11). An {@code OrdererClient}
 * can report any of these reasons except {@link #INVALID_BLOCK} and {@link #LAGGING}. In those two
 * cases, the node itself cancels the delivery.
 */
public enum DeliveryEnd {
  /**
   * The request never reached the orderer, because the orderer was unreachable, its TLS certificate
   * was not trusted, or this node could not sign the request. A client may also report this for a
   * connection on which only a proxy has answered.
   */
  UNREACHABLE,
  /** The connection closed without a status, or the orderer sent an unreadable response. */
  CONNECTION_LOST,
  /** The orderer sent a block that exceeds the size limit. */
  BLOCK_TOO_LARGE,
  /** The orderer reported the request as complete. For an open-ended request, this is a failure. */
  SUCCESS,
  /** The orderer rejected the request as invalid, for example because of clock skew. */
  BAD_REQUEST,
  /** This node is not allowed to read the channel. */
  FORBIDDEN,
  /** The orderer does not have the channel, or does not have the requested block yet. */
  NOT_FOUND,
  /** The orderer is at a limit on streams, has no Raft leader, or cannot read its blocks. */
  SERVICE_UNAVAILABLE,
  /** The orderer responded with some other status. */
  OTHER_STATUS,
  /** The orderer sent a block that is invalid or does not extend the ledger. */
  INVALID_BLOCK,
  /** The orderer sent nothing, even though other orderers or peers have more blocks. */
  LAGGING;

  /**
   * Returns the name and, for {@link #SERVICE_UNAVAILABLE}, its possible causes, which the orderer
   * does not reveal. Any client may read the result.
   */
  @InternalApi
  public String describe() {
    return this == SERVICE_UNAVAILABLE
        ? "SERVICE_UNAVAILABLE: the orderer has reached a limit on streams"
            + " (General.Limits.Concurrency), has no Raft leader, or cannot read its blocks"
        : name();
  }
}
