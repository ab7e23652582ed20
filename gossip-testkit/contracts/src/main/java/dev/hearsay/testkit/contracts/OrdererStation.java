// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import dev.hearsay.domain.config.OrderingService.Orderer;
import dev.hearsay.domain.event.DeliveryEnd;
import dev.hearsay.domain.id.Bytes;

/**
 * An orderer for the tests in {@link OrdererClientContract}. It allows the client under test to
 * read {@link OrdererClientContract#CHANNEL}.
 */
public interface OrdererStation {

  /** Returns the orderer's address and the certificates to trust when connecting to it. */
  Orderer orderer();

  /** Returns the number of the block that {@link #order} will create next. */
  long height();

  /**
   * Creates a block.
   *
   * @param bytes the minimum size of the block's data
   * @return the block as it is sent to clients
   */
  Bytes order(int bytes);

  /**
   * Ends all deliveries with the given orderer status, and responds to every new request with the
   * same status.
   */
  void refuse(DeliveryEnd status);

  /** Drops all connections and stops accepting new ones. */
  void stop();
}
