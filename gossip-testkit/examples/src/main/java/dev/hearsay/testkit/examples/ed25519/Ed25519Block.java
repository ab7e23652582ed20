// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.examples.ed25519;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.port.MessageCryptoService.BlockLink;
import dev.hearsay.domain.port.MessageCryptoService.SignedData;
import dev.hearsay.testkit.examples.ed25519.Fields.MalformedMessageException;
import dev.hearsay.wire.der.Der;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The parts of a Fabric block that are needed to verify it.
 *
 * @param number the block number (unsigned)
 * @param channel the channel of the first transaction, or empty if the block has no data
 * @param link the hashes of this block and the previous block
 * @param problem what is wrong with the block's content, or an empty string if nothing is
 * @param signatures the orderers' signatures
 */
record Ed25519Block(
    long number, Bytes channel, BlockLink link, String problem, List<SignedData> signatures) {

  private static final int HASH_BYTES = 32;
  private static final int CONFIG = 1;
  private static final int PAYLOAD_TAG = 0x0a;

  /** Any peer can add bytes outside the transactions, and nodes would store them forever. */
  private static final int MAX_OTHER_BYTES = 1 << 20;

  /** This limit is higher than Fabric's limit on the number of consenters. */
  private static final int MAX_SIGNATURES = 256;

  /**
   * The size of the signed metadata is limited because the metadata is copied for every signature.
   * Orderers write less than a kilobyte of it.
   */
  private static final int MAX_SIGNED_METADATA_BYTES = 8 << 10;

  /** Decodes a block with or without its data, or returns empty if the bytes are not a block. */
  static Optional<Ed25519Block> parse(Bytes serialized) {
    try {
      Fields block = Fields.of(serialized);
      Bytes transactions = block.single(2);
      Fields header = Fields.of(block.single(1));
      Fields data = Fields.of(transactions);
      Optional<Bytes> transaction = data.all(1).findFirst();
      Optional<Bytes> metadata = Fields.of(block.single(3)).all(1).findFirst();
      Bytes previousHash = header.bytes(2);
      Bytes dataHash = header.bytes(3);
      if (metadata.isEmpty()
          || previousHash.length() > HASH_BYTES
          || dataHash.length() > HASH_BYTES) {
        return Optional.empty();
      }
      Bytes signedHeader = derOf(header.number(1), previousHash, dataHash);
      return Optional.of(
          new Ed25519Block(
              header.number(1),
              transaction.isPresent() ? channelHeaderOf(transaction.get()).bytes(4) : Bytes.EMPTY,
              new BlockLink(Ed25519Signatures.sha256(signedHeader), previousHash),
              problemWithContent(data, dataHash, serialized.length() - transactions.length()),
              signatures(Fields.of(metadata.get()), signedHeader)));
    } catch (MalformedMessageException malformed) {
      return Optional.empty();
    }
  }

  private static String problemWithContent(Fields data, Bytes dataHash, int otherBytes)
      throws MalformedMessageException {
    if (!Ed25519Signatures.sha256(data.all(1)).equals(dataHash)) {
      return "its data hash does not match its transactions";
    }
    if (!data.all(1).allMatch(Ed25519Block::isEnvelope)) {
      return "one of its transactions is malformed";
    }
    if (data.all(1).limit(2).count() > 1 && data.all(1).anyMatch(Ed25519Block::isConfiguration)) {
      return "it contains a configuration together with other transactions";
    }
    return otherBytes > MAX_OTHER_BYTES ? "it has more than 1 MiB outside its transactions" : "";
  }

  private static Fields channelHeaderOf(Bytes transaction) throws MalformedMessageException {
    return Fields.of(transaction).message(1).message(1).message(1);
  }

  private static boolean isConfiguration(Bytes transaction) {
    try {
      return channelHeaderOf(transaction).number(1) == CONFIG;
    } catch (MalformedMessageException malformed) {
      return false;
    }
  }

  /**
   * Returns whether a transaction begins with its only payload and has one signature, which only a
   * configuration may lack. The data hash does not cover where a transaction ends, so only this
   * rule keeps a peer from splitting or merging transactions.
   */
  private static boolean isEnvelope(Bytes transaction) {
    try {
      Fields envelope = Fields.of(transaction);
      return !envelope.single(1).isEmpty()
          && (!envelope.single(2).isEmpty() || isConfiguration(transaction))
          && transaction.at(0) == PAYLOAD_TAG;
    } catch (MalformedMessageException malformed) {
      return false;
    }
  }

  private static List<SignedData> signatures(Fields metadata, Bytes header)
      throws MalformedMessageException {
    Bytes value = metadata.bytes(1);
    if (value.length() > MAX_SIGNED_METADATA_BYTES) {
      throw new MalformedMessageException("the signed metadata is too large");
    }
    List<SignedData> signatures = new ArrayList<>();
    for (Bytes each : metadata.all(2).limit(MAX_SIGNATURES).toList()) {
      Fields signature = Fields.of(each);
      Bytes signerHeader = signature.bytes(1);
      signatures.add(
          new SignedData(
              new PeerIdentity(Fields.of(signerHeader).bytes(1)),
              Bytes.concat(List.of(value, signerHeader, header)),
              signature.bytes(2)));
    }
    return signatures;
  }

  // ---- the header is hashed and signed in DER

  private static Bytes derOf(long number, Bytes previousHash, Bytes dataHash) {
    return Bytes.wrap(
        Der.constructed(
            Der.SEQUENCE,
            List.of(
                Der.integer(new BigInteger(Long.toUnsignedString(number))),
                Der.octetString(previousHash.toArray()),
                Der.octetString(dataHash.toArray()))));
  }

  /** Returns whether this is block number {@code expected} of the channel {@code name}. */
  boolean isFor(ChannelId name, long expected) {
    return number == expected && channel.equals(name.name());
  }
}
