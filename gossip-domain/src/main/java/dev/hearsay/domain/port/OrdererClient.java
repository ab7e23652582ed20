// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.config.OrderingService.Orderer;
import dev.hearsay.domain.event.DeliveryEnd;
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
   * Requests blocks of a channel, including blocks that do not exist yet. After the last block of
   * the request, the delivery should end with {@link DeliveryEnd#SUCCESS}. A client that sends
   * further blocks instead only wastes them, because the caller cancels the delivery.
   *
   * @param delivery a new number that identifies the delivery
   */
  void deliver(long delivery, Orderer orderer, DeliverRequest request);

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

  /** A request for blocks from an orderer. */
  sealed interface DeliverRequest {

    /** Returns the channel. */
    ChannelId channel();

    /** Returns whether to send full blocks or only headers. */
    Content content();

    /** Returns whether the request is complete after the given number of blocks. */
    @InternalApi
    boolean endsAfter(long blocks);

    /** Returns a request that starts with the block that follows the given number of blocks. */
    @InternalApi
    DeliverRequest after(long blocks);

    /** Returns a request for all blocks from {@code first} onward. */
    static Range from(ChannelId channel, long first, Content content) {
      return new Range(channel, first, BlockNumbers.HIGHEST, content);
    }

    /**
     * A request for consecutive blocks.
     *
     * @param first the number of the first block, unsigned
     * @param last the number of the last block, unsigned
     */
    record Range(ChannelId channel, long first, long last, Content content)
        implements DeliverRequest {
      @InternalApi
      @Override
      public boolean endsAfter(long blocks) {
        return first + blocks - 1 == last;
      }

      @InternalApi
      @Override
      public DeliverRequest after(long blocks) {
        return from(channel, first + blocks, content);
      }
    }

    /** A request for the header of the newest block, which shows the orderer's height. */
    record NewestHeader(ChannelId channel) implements DeliverRequest {
      @Override
      public Content content() {
        return Content.HEADERS;
      }

      @InternalApi
      @Override
      public boolean endsAfter(long blocks) {
        return blocks == 1;
      }

      @InternalApi
      @Override
      public DeliverRequest after(long blocks) {
        return this;
      }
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
