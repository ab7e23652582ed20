// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

import dev.hearsay.domain.InternalApi;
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
 * A parser that reads, from a serialized block, the information needed to commit that block.
 * Implementations are thread-safe and stateless: the same bytes always produce the same result.
 *
 * <p>Not promised: that a block is valid. Signatures and hashes are checked by {@link
 * MessageCryptoService}.
 */
public interface BlockFormat {

  /** Returns a summary of a block, or empty if the bytes are not a block. Never throws. */
  Optional<BlockSummary> summarize(Bytes block);

  /**
   * Returns the unsigned number of a block, or empty if the bytes are not a block. Unlike {@link
   * #summarize}, this method also reads a block that an orderer has sent without its transactions.
   * Never throws.
   */
  Optional<Long> numberOf(Bytes header);

  /**
   * Reads the channel configuration from a block.
   *
   * @return the configuration, or empty if the block is not a configuration block
   * @throws InvalidConfigException if the bytes are not a block, or if the configuration is
   *     malformed or requires an unsupported feature
   */
  Optional<ChannelConfig> configuration(Bytes block);

  /**
   * Reads the list of orderers from a block. The block must be one that {@link #configuration}
   * accepts.
   *
   * @return the ordering service, or empty if the block is not a configuration block
   */
  Optional<OrderingService> orderingService(Bytes block);

  /**
   * Extracts a configuration block's transaction, which proves who approved the configuration
   * change. Never throws.
   *
   * @return the transaction, or empty if the block is malformed or is not a configuration block
   */
  Optional<ConfigTransaction> configTransaction(Bytes block);

  /**
   * Returns the unsigned sequence number of the configuration in a block, or empty if the block has
   * no readable configuration. Never throws.
   */
  @InternalApi
  default Optional<Long> configSequence(Bytes block) {
    try {
      return configTransaction(block).map(ConfigTransaction::sequence);
    } catch (InvalidConfigException malformed) {
      return Optional.empty();
    }
  }

  /**
   * Returns a block without the verdicts that a peer has recorded for its transactions, which no
   * signature covers. Returns other bytes unchanged. The default suits a format without such flags.
   */
  default Bytes withoutValidityFlags(Bytes block) {
    return block;
  }

  /**
   * The metadata of a block.
   *
   * @param channel the channel of the block's first transaction
   * @param number the block number, unsigned
   * @param transactions the number of transactions
   * @param signatures the number of orderer signatures; a genesis block has none
   * @param lastConfiguration the number of the latest configuration block, unsigned; for a
   *     configuration block, its own number
   */
  record BlockSummary(
      ChannelId channel, long number, int transactions, int signatures, long lastConfiguration) {}

  /**
   * The transaction that a configuration block contains. The transaction's body is parsed on
   * demand, so all methods other than {@link #channel} and {@link #signature} throw {@link
   * InvalidConfigException} if the body is malformed. Not thread-safe.
   */
  interface ConfigTransaction {
    /** Returns the channel that the transaction claims to belong to. */
    ChannelId channel();

    /**
     * Returns the signature of the orderer that created the transaction, or empty if the
     * transaction's header is invalid.
     */
    Optional<SignedData> signature();

    /** Returns the sequence number of the new configuration, as an unsigned value. */
    long sequence();

    /** Returns the complete new configuration. */
    ConfigElements elements();

    /**
     * Returns the update that produced the new configuration, or empty if there is none, as in
     * block 0.
     */
    Optional<SignedUpdate> lastUpdate();

    /** Returns the MSP ID of the organization whose configuration group has the given path. */
    String mspId(String group);
  }

  /**
   * A configuration update and the administrators' signatures on it.
   *
   * @param channel the channel that the update is intended for
   * @param readSet the elements that the update is based on, with their versions
   * @param writeSet the elements after the update
   * @param signatures the signatures, which have not been verified yet
   */
  record SignedUpdate(
      ChannelId channel,
      ConfigElements readSet,
      ConfigElements writeSet,
      List<SignedData> signatures) {

    /**
     * Returns the changed elements: those in the write set that do not appear in the read set with
     * the same version.
     */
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
