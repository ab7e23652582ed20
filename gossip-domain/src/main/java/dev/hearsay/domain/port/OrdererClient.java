// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.config.OrderingService.Orderer;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.ChannelId;

/**
 * A client that fetches blocks from orderers. Each request starts a delivery, which is identified
 * by a unique number.
 *
 * <p>Every method returns immediately, and results are reported to the {@link OrdererListener}
 * passed to {@link #start}. The client signs requests with this node's key.
 *
 * <p>An implementation may keep and share connections. If one of them goes silent while new
 * connections work, its deliveries must end within a few seconds, or continue on a new connection.
 * A connection that holds part of a large block may wait longer.
 *
 * <p>A proxy may accept a stream although its orderer is down. If a client can tell that only a
 * proxy has answered, it should end the delivery with {@link DeliveryEnd#UNREACHABLE}, so that the
 * node switches at once. {@link DeliveryEnd#CONNECTION_LOST} is correct too. After losing a stream
 * that carried no block, the node then asks the other orderers for the next block, and switches
 * when one of them has it. A delivery that is silent but stays open counts as connected.
 *
 * <p>Not promised: that a block is valid, or even decodable; any timeout, except when connecting;
 * that the client notices when an orderer goes down.
 */
public interface OrdererClient extends AutoCloseable {

  /** Starts reporting events to {@code listener}. Called once, before any other method. */
  void start(OrdererListener listener);

  /**
   * Requests all blocks of a channel from a given number onward, including blocks that do not exist
   * yet.
   *
   * @param delivery a new number that identifies the delivery
   */
  void deliver(long delivery, Orderer orderer, DeliverRequest request);

  /**
   * Starts a delivery like {@link #deliver}, for a caller that needs no blocks after {@code last}.
   * The delivery may end with {@link DeliveryEnd#SUCCESS} after that block. The default
   * implementation ignores {@code last}, which wastes the blocks that are already in transit when
   * the caller cancels the delivery.
   *
   * @param last the number of the last block that is needed, unsigned
   */
  default void deliverThrough(long delivery, Orderer orderer, DeliverRequest request, long last) {
    deliver(delivery, orderer, request);
  }

  /**
   * Allows a delivery to report the given number of additional blocks. A new delivery may not
   * report any blocks until this method is called, and blocks beyond the allowed number wait at the
   * orderer. The end of a delivery is reported even if no more blocks are allowed. The call is
   * ignored if the delivery has ended.
   *
   * <p>A node requests one block at a time, so a client should read ahead by a limited number of
   * bytes.
   */
  void request(long delivery, int blocks);

  /** Cancels a delivery. Events that arrive concurrently may still be reported. */
  void cancel(long delivery);

  /** Cancels all deliveries. No events are reported after this method returns. */
  @Override
  void close();

  /**
   * A request for blocks from an orderer.
   *
   * <p>A request for the {@link Content#HEADERS} from block 2<sup>64</sup> - 1, which no chain
   * reaches, asks for the newest block only. A client that does not know this rule reports {@link
   * DeliveryEnd#NOT_FOUND}, and the node does without the orderer's height.
   *
   * <p>That magic block number exists only for compatibility, because neither this record nor
   * {@link Content} can gain a member without breaking applications. Do not copy it. A new API
   * should give such a request a type of its own.
   *
   * @param first the number of the first block, unsigned
   * @param content whether to send full blocks or only headers
   */
  record DeliverRequest(ChannelId channel, long first, Content content) {

    /** Returns a request for the header of a channel's newest block. */
    @InternalApi
    public static DeliverRequest newest(ChannelId channel) {
      return new DeliverRequest(channel, BlockNumbers.HIGHEST, Content.HEADERS);
    }

    /** Returns whether this request asks for the newest block only. */
    @InternalApi
    public boolean asksForNewest() {
      return equals(newest(channel));
    }
  }

  /** How much of each block an orderer sends. */
  enum Content {
    /** Full blocks. */
    BLOCKS,
    /**
     * Only the header and signatures, except that configuration blocks are sent in full. Orderers
     * that run an older version of Fabric send all blocks in full.
     */
    HEADERS
  }
}
