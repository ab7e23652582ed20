// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.wire.config;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.hearsay.domain.config.ConfigElements;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.port.BlockFormat.ConfigTransaction;
import dev.hearsay.domain.port.BlockFormat.SignedUpdate;
import dev.hearsay.domain.port.MessageCryptoService.SignedData;
import dev.hearsay.wire.BoundedParser;
import dev.hearsay.wire.SerializedBlocks;
import dev.hearsay.wire.Transaction;
import dev.hearsay.wire.ZeroCopy;
import dev.hearsay.wire.common.ConfigEnvelope;
import dev.hearsay.wire.common.ConfigGroup;
import dev.hearsay.wire.common.SignatureHeader;
import dev.hearsay.wire.msp.FabricMSPConfig;
import dev.hearsay.wire.msp.MSPConfig;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The transaction in a Fabric configuration block. Not thread-safe. */
final class FabricConfigTransaction implements ConfigTransaction {
  private final Transaction transaction;
  private @Nullable ConfigEnvelope content;
  private @Nullable ConfigElements elements;

  private FabricConfigTransaction(Transaction transaction) {
    this.transaction = transaction;
  }

  /**
   * Reads a block's configuration transaction, or returns empty if the block is malformed or is not
   * a configuration block.
   */
  static Optional<FabricConfigTransaction> in(Bytes block) {
    try {
      return parse(block);
    } catch (InvalidProtocolBufferException malformed) {
      return Optional.empty();
    }
  }

  /**
   * Reads a block's configuration transaction, or returns empty if the block is not a configuration
   * block.
   */
  static Optional<FabricConfigTransaction> parse(Bytes block)
      throws InvalidProtocolBufferException {
    List<Bytes> transactions = SerializedBlocks.transactions(block);
    if (transactions.size() != 1) {
      return Optional.empty();
    }
    Transaction only =
        Transaction.read(transactions.getFirst())
            .orElseThrow(() -> new InvalidProtocolBufferException("malformed transaction"));
    return only.type() == Transaction.CONFIG
        ? Optional.of(new FabricConfigTransaction(only))
        : Optional.empty();
  }

  /**
   * Reads the transaction of a configuration block.
   *
   * @throws IllegalArgumentException if the block contains no configuration
   */
  static FabricConfigTransaction require(Bytes block) {
    return in(block)
        .orElseThrow(() -> new IllegalArgumentException("the block contains no configuration"));
  }

  @Override
  public ChannelId channel() {
    return transaction.channel();
  }

  @Override
  public Optional<SignedData> signature() {
    try {
      SignatureHeader signer =
          BoundedParser.parseAlone(
              SignatureHeader.getDefaultInstance(), transaction.signatureHeader());
      return transaction.epoch() != 0
              || signer.getNonce().isEmpty()
              || signer.getCreator().isEmpty()
          ? Optional.empty()
          : Optional.of(
              new SignedData(
                  new PeerIdentity(ZeroCopy.toBytes(signer.getCreator())),
                  transaction.payload(),
                  transaction.signature()));
    } catch (InvalidProtocolBufferException malformed) {
      return Optional.empty();
    }
  }

  @Override
  public long sequence() {
    return content().getConfig().getSequence();
  }

  @Override
  public ConfigElements elements() {
    if (elements == null) {
      elements = ConfigTrees.flatten(content().getConfig().getChannelGroup());
    }
    return elements;
  }

  @Override
  public Optional<SignedUpdate> lastUpdate() {
    return content().hasLastUpdate()
        ? Optional.of(SignedUpdates.read(content().getLastUpdate()))
        : Optional.empty();
  }

  @Override
  public String mspId(String group) {
    try {
      ConfigGroup organization = content().getConfig().getChannelGroup();
      for (String name : group.substring(ConfigElements.ROOT.length() + 1).split("/", -1)) {
        organization = organization.getGroupsOrThrow(name);
      }
      Bytes value = ZeroCopy.toBytes(organization.getValuesOrThrow("MSP").getValue());
      BoundedParser parser = BoundedParser.of(value);
      MSPConfig msp = parser.parse(MSPConfig.getDefaultInstance(), value);
      return parser.parse(FabricMSPConfig.getDefaultInstance(), msp.getConfig()).getName();
    } catch (InvalidProtocolBufferException | IllegalArgumentException malformed) {
      throw new UnusableConfigException("an organization has no valid MSP", malformed);
    }
  }

  /**
   * Parses the configuration and the update that produced it.
   *
   * @throws UnusableConfigException if the content is malformed or too complex
   */
  ConfigEnvelope content() {
    if (content == null) {
      content = content(newParser());
    }
    return content;
  }

  /**
   * Works like {@link #content()}, but with a parser that the caller also uses for the nested
   * values.
   */
  ConfigEnvelope content(BoundedParser parser) {
    try {
      return parser.parse(ConfigEnvelope.getDefaultInstance(), transaction.data());
    } catch (InvalidProtocolBufferException rejected) {
      throw UnusableConfigException.unparsed("malformed configuration block", rejected);
    }
  }

  /** Creates a parser for the transaction's content. */
  BoundedParser newParser() {
    return BoundedParser.of(transaction.data());
  }
}
