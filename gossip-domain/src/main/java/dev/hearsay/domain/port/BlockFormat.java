// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.ConfigElement;
import dev.hearsay.domain.config.ConfigElements;
import dev.hearsay.domain.config.InvalidConfigException;
import dev.hearsay.domain.config.OrderingService;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.MessageCryptoService.SignedData;
import java.util.List;
import java.util.Optional;

/**
 * Reads what the commit use case needs to know about a serialized block. Thread-safe and stateless:
 * the same bytes always give the same answer.
 *
 * <p>Not promised: that a block is valid. Signatures and hashes are checked by {@link
 * MessageCryptoService}.
 */
public interface BlockFormat {

  /** Summarizes a block; empty if the bytes are not a block. Never throws. */
  Optional<BlockSummary> summarize(Bytes block);

  /**
   * Reads the channel configuration in a block.
   *
   * @return empty if the block contains other transactions
   * @throws InvalidConfigException if the bytes are not a block, or the configuration is malformed
   *     or requires something unsupported
   */
  Optional<ChannelConfig> configuration(Bytes block);

  /**
   * Reads the orderers from a block that {@link #configuration} accepts.
   *
   * @return empty if the block contains other transactions
   */
  Optional<OrderingService> orderingService(Bytes block);

  /**
   * Finds the transaction of a configuration block, which proves who agreed to the change.
   *
   * @return empty if the block contains other transactions, or is malformed. Never throws
   */
  Optional<ConfigTransaction> configTransaction(Bytes block);

  /**
   * The metadata of a block.
   *
   * @param channel the channel of its first transaction
   * @param number unsigned
   * @param transactions the number of transactions
   * @param signatures the number of orderer signatures; a genesis block has none
   * @param lastConfiguration the number of the last configuration block, unsigned; the block's own
   *     number if it contains a configuration
   */
  record BlockSummary(
      ChannelId channel, long number, int transactions, int signatures, long lastConfiguration) {}

  /**
   * The transaction of a configuration block. Its body is parsed on demand, so all methods other
   * than {@link #channel} and {@link #signature} throw {@link InvalidConfigException} if the body
   * is malformed. Not thread-safe.
   */
  interface ConfigTransaction {
    /** The channel that the transaction claims to belong to. */
    ChannelId channel();

    /** The signature of the orderer that created it; empty if its header is invalid. */
    Optional<SignedData> signature();

    /** The sequence number of the new configuration, unsigned. */
    long sequence();

    /** The complete new configuration. */
    ConfigElements elements();

    /** The update that led to the new configuration; empty if there is none, as in block 0. */
    Optional<SignedUpdate> lastUpdate();

    /** The MSP ID of the organization whose group has this path. */
    String mspId(String group);
  }

  /**
   * A configuration update, with the signatures of administrators.
   *
   * @param channel the channel that it is meant for
   * @param readSet the elements, and their versions, on which it is based
   * @param writeSet the elements after the update
   * @param signatures not verified yet
   */
  record SignedUpdate(
      ChannelId channel,
      ConfigElements readSet,
      ConfigElements writeSet,
      List<SignedData> signatures) {

    /** The elements that the update writes with a version other than the one that it has read. */
    public List<ConfigElement> changes() {
      return writeSet.all().stream()
          .filter(written ->
              readSet
                  .find(written.name())
                  .filter(read -> read.version() == written.version())
                  .isEmpty())
          .toList();
    }
  }
}
