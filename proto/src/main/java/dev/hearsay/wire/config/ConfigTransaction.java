// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.wire.config;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.port.MessageCryptoService.SignedData;
import dev.hearsay.wire.BoundedParser;
import dev.hearsay.wire.SerializedBlocks;
import dev.hearsay.wire.Transaction;
import dev.hearsay.wire.ZeroCopy;
import dev.hearsay.wire.common.ConfigEnvelope;
import dev.hearsay.wire.common.SignatureHeader;
import java.util.List;
import java.util.Optional;

/**
 * The transaction of a configuration block, with the signature of the orderer that created it.
 *
 * @param transaction its data is the configuration
 */
record ConfigTransaction(Transaction transaction) {

  /** Reads the transaction of a block; empty if it contains other ones, or is malformed. */
  static Optional<ConfigTransaction> in(Bytes block) {
    try {
      return parse(block);
    } catch (InvalidProtocolBufferException malformed) {
      return Optional.empty();
    }
  }

  /** Reads the transaction of a block; empty if the block contains other ones. */
  static Optional<ConfigTransaction> parse(Bytes block) throws InvalidProtocolBufferException {
    List<Bytes> transactions = SerializedBlocks.transactions(block);
    if (transactions.size() != 1) {
      return Optional.empty();
    }
    Transaction only =
        Transaction.read(transactions.getFirst())
            .orElseThrow(() -> new InvalidProtocolBufferException("malformed transaction"));
    return only.type() == Transaction.CONFIG
        ? Optional.of(new ConfigTransaction(only))
        : Optional.empty();
  }

  /**
   * Reads the transaction of a configuration block.
   *
   * @throws IllegalArgumentException if the block contains no configuration
   */
  static ConfigTransaction require(Bytes block) {
    return in(block)
        .orElseThrow(() -> new IllegalArgumentException("the block contains no configuration"));
  }

  ChannelId channel() {
    return transaction.channel();
  }

  /** The signature of the orderer; empty if the header is invalid. */
  Optional<SignedData> signature() {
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

  /**
   * Parses the configuration and the update that led to it.
   *
   * @throws UnusableConfigException if it is malformed or too complex
   */
  ConfigEnvelope content() {
    return content(newParser());
  }

  /** Like {@link #content()}, for callers that go on to parse the nested values. */
  ConfigEnvelope content(BoundedParser parser) {
    try {
      return parser.parse(ConfigEnvelope.getDefaultInstance(), transaction.data());
    } catch (InvalidProtocolBufferException rejected) {
      throw UnusableConfigException.unparsed("malformed configuration block", rejected);
    }
  }

  /** A parser for the content. */
  BoundedParser newParser() {
    return BoundedParser.of(transaction.data());
  }
}
