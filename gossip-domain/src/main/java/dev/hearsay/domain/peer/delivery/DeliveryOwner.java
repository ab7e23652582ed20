// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.peer.delivery;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.config.OrderingService;
import dev.hearsay.domain.config.OrderingService.Orderer;
import dev.hearsay.domain.event.DeliveryEnd;
import dev.hearsay.domain.id.Bytes;
import java.util.Optional;

/**
 * The ledger for which a {@link BlockStream} fetches blocks. The ledger may also receive blocks
 * from other peers.
 *
 * <p>Implemented by {@code ChannelDelivery}.
 */
@InternalApi
public interface DeliveryOwner {

  /** Returns the unsigned number of the next block that the ledger needs. */
  long height();

  /** Returns the memory available for blocks that have arrived but have not been stored yet. */
  long maxFetchedBytes();

  /** Returns the orderers in the channel's newest configuration. */
  OrderingService orderers();

  /**
   * Returns the greatest unsigned height published by any peer in the channel, or 0 if there is
   * none.
   */
  long statedHeight();

  /** Returns the unverified, unsigned height that an orderer has reported, or 0 if none has. */
  long reportedHeight();

  /**
   * Verifies the next block and appends it to the ledger. If the block contains a configuration,
   * that configuration must be in effect before the stream receives its next event.
   *
   * @param number the block number, which equals the ledger height unless the ledger has just
   *     received this block from another peer
   * @param isOld whether the orderer probably had more blocks when it sent this one; false once the
   *     ledger has caught up with the orderer
   * @return a one-line reason for the log if the block was rejected, or empty otherwise
   */
  Optional<String> add(long number, Bytes block, boolean isOld);

  /**
   * Returns whether the header is signed by the orderers and extends the ledger, which proves that
   * a block with this number exists.
   */
  boolean isHeaderOfNext(long number, Bytes header);

  /**
   * Called when an orderer stops sending blocks. The stream then tries another orderer or retries
   * the same one.
   *
   * @param detail a one-line description for the log
   * @param isNew true if this is the orderer's first failure since it last sent a block, or if the
   *     cause differs from that of its previous failure
   */
  void ended(Orderer orderer, DeliveryEnd cause, String detail, boolean isNew);

  /** Called when the stream has stopped because all orderers have been unreachable for too long. */
  void gaveUp();
}
