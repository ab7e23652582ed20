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
 * @param hasValidData whether the data hash in the header matches the transactions
 * @param signatures the orderers' signatures
 */
record Ed25519Block(
    long number, Bytes channel, BlockLink link, boolean hasValidData, List<SignedData> signatures) {

  private static final int HASH_BYTES = 32;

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
      Fields header = block.message(1);
      Fields data = block.message(2);
      Optional<Bytes> transaction = data.all(1).findFirst();
      Optional<Bytes> metadata = block.message(3).all(1).findFirst();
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
              transaction.isPresent() ? channelOf(transaction.get()) : Bytes.EMPTY,
              new BlockLink(Ed25519Signatures.sha256(signedHeader), previousHash),
              Ed25519Signatures.sha256(data.all(1)).equals(dataHash),
              signatures(Fields.of(metadata.get()), signedHeader)));
    } catch (MalformedMessageException malformed) {
      return Optional.empty();
    }
  }

  private static Bytes channelOf(Bytes transaction) throws MalformedMessageException {
    Fields payload = Fields.of(transaction).message(1);
    return payload.message(1).message(1).bytes(4);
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
