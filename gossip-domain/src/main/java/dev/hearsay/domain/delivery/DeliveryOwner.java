// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.delivery;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.config.OrderingService;
import dev.hearsay.domain.config.OrderingService.Orderer;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.DeliveryEnd;
import java.util.Optional;

/**
 * The ledger for which a {@link BlockStream} fetches blocks. Other peers may send it blocks, too.
 *
 * <p>{@code ChannelDelivery} implements it.
 */
@InternalApi
public interface DeliveryOwner {

  /** The number of the next block that the ledger needs, unsigned. */
  long height();

  /** The orderers in the newest configuration of the channel. */
  OrderingService orderers();

  /** The greatest height that a peer of the channel publishes, unsigned; 0 if none does. */
  long statedHeight();

  /**
   * Verifies the next block, and appends it to the ledger. A configuration in it is in force
   * afterwards.
   *
   * @param number the height of the ledger, unless it has just got this block from another peer
   * @param isOld whether the orderer probably had further blocks when it sent this one. False once
   *     the ledger has caught up with it
   * @return one line for a log: why the block was rejected; empty if it was not
   */
  Optional<String> add(long number, Bytes block, boolean isOld);

  /**
   * Whether the orderers have signed this header, and it continues the ledger. So there is a block
   * of this number.
   */
  boolean isHeaderOfNext(long number, Bytes header);

  /**
   * An orderer sends no more blocks. The stream tries another one, or the same again.
   *
   * @param detail one line for a log
   * @param isNew whether this orderer did not fail for the same cause before, since its last block
   */
  void ended(Orderer orderer, DeliveryEnd cause, String detail, boolean isNew);

  /** The stream has stopped, since no orderer could be reached for too long. */
  void gaveUp();
}
