// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.wire.der.Der;
import java.math.BigInteger;
import java.util.Collections;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A block in Fabric's format. The {@code with} methods change one field and keep the hashes and
 * signatures, as a peer that tampers with a block would.
 *
 * @param number the block number (unsigned)
 * @param value the metadata that the orderers sign together with the header
 */
record TestBlock(
    long number,
    Bytes previousHash,
    Bytes dataHash,
    List<Bytes> transactions,
    Bytes value,
    List<OrdererSignature> signatures) {

  static final int HEADER = 1;
  static final int DATA = 2;
  static final int METADATA = 3;

  static final int CONFIG = 1;
  static final int ENDORSER_TRANSACTION = 3;

  /** The fields of a {@code MetadataSignature}. Only one of the two headers is normally set. */
  record OrdererSignature(Bytes signatureHeader, Bytes signature, Bytes identifierHeader) {

    OrdererSignature withSignature(Bytes signature) {
      return new OrdererSignature(signatureHeader, signature, identifierHeader);
    }

    Bytes encode() {
      Protobuf encoded = new Protobuf();
      List<Bytes> fields = List.of(signatureHeader, signature, identifierHeader);
      for (int i = 0; i < fields.size(); i++) {
        if (!fields.get(i).isEmpty()) {
          encoded.bytes(i + 1, fields.get(i));
        }
      }
      return encoded.encode();
    }
  }

  /** Creates a block without signatures. */
  static TestBlock of(TestAlgorithm algorithm, long number, List<Bytes> transactions) {
    Bytes previousHash = algorithm.hash(List.of(Bytes.utf8("the previous header")));
    return new TestBlock(
        number,
        previousHash,
        algorithm.hash(transactions),
        transactions,
        lastConfiguration(2),
        List.of());
  }

  /** Encodes the {@code OrdererBlockMetadata} that points to a configuration block. */
  static Bytes lastConfiguration(long number) {
    return new Protobuf().message(1, new Protobuf().number(1, number)).encode();
  }

  /** Encodes the {@code Payload} of a transaction. */
  static Bytes payload(int type, ChannelId channel, TestMember creator, String data) {
    Protobuf channelHeader = new Protobuf().number(1, type).bytes(4, channel.name());
    return new Protobuf()
        .message(
            1, new Protobuf().message(1, channelHeader).bytes(2, signatureHeader(creator, "nonce")))
        .text(2, data)
        .encode();
  }

  /** Encodes the {@code Envelope} of a transaction. */
  static Bytes transaction(int type, ChannelId channel, TestMember creator, String data) {
    Bytes payload = payload(type, channel, creator, data);
    return new Protobuf().bytes(1, payload).bytes(2, creator.key().sign(payload)).encode();
  }

  // ---- signing

  /** Adds signatures that contain the signer's identity. */
  TestBlock signedBy(TestMember... orderers) {
    TestBlock signed = this;
    for (TestMember orderer : orderers) {
      Bytes header = signatureHeader(orderer, signed.nextNonce());
      signed = signed.plus(new OrdererSignature(header, sign(orderer, header), Bytes.EMPTY));
    }
    return signed;
  }

  /** Adds a signature that identifies the signer by a consenter number, as in a BFT channel. */
  TestBlock signedAs(int consenter, TestMember orderer) {
    Bytes header = new Protobuf().number(1, consenter).text(2, nextNonce()).encode();
    return plus(new OrdererSignature(Bytes.EMPTY, sign(orderer, header), header));
  }

  /** Two signatures of one orderer cover different bytes, because each has its own nonce. */
  private String nextNonce() {
    return "nonce " + signatures.size();
  }

  private static Bytes signatureHeader(TestMember signer, String nonce) {
    return new Protobuf().bytes(1, signer.identity().serialized()).text(2, nonce).encode();
  }

  private Bytes sign(TestMember orderer, Bytes signerHeader) {
    return orderer.key().sign(Bytes.concat(List.of(value, signerHeader, headerBytes())));
  }

  /** Returns the form of the header that is hashed and signed. */
  Bytes headerBytes() {
    return Bytes.wrap(
        Asn1.sequence(
            Der.integer(new BigInteger(Long.toUnsignedString(number))),
            Der.octetString(previousHash.toArray()),
            Der.octetString(dataHash.toArray())));
  }

  // ---- tampering

  TestBlock withNumber(long number) {
    return new TestBlock(number, previousHash, dataHash, transactions, value, signatures);
  }

  TestBlock withPreviousHash(Bytes previousHash) {
    return new TestBlock(number, previousHash, dataHash, transactions, value, signatures);
  }

  TestBlock withDataHash(Bytes dataHash) {
    return new TestBlock(number, previousHash, dataHash, transactions, value, signatures);
  }

  TestBlock withTransactions(Bytes... transactions) {
    return new TestBlock(number, previousHash, dataHash, List.of(transactions), value, signatures);
  }

  TestBlock withValue(Bytes value) {
    return new TestBlock(number, previousHash, dataHash, transactions, value, signatures);
  }

  TestBlock withSignatures(List<OrdererSignature> signatures) {
    return new TestBlock(number, previousHash, dataHash, transactions, value, signatures);
  }

  TestBlock plus(OrdererSignature signature) {
    return withSignatures(Stream.concat(signatures.stream(), Stream.of(signature)).toList());
  }

  TestBlock withLastSignature(UnaryOperator<OrdererSignature> change) {
    return withSignatures(signatures.subList(0, signatures.size() - 1))
        .plus(change.apply(signatures.getLast()));
  }

  // ---- encoding

  Bytes encode() {
    return encode(HEADER, DATA, METADATA);
  }

  /** Encodes only some of the block's three fields. */
  Bytes encode(int... fields) {
    Protobuf block = new Protobuf();
    for (int field : fields) {
      block.message(
          field,
          switch (field) {
            case HEADER ->
                new Protobuf().number(1, number).bytes(2, previousHash).bytes(3, dataHash);
            case DATA -> new Protobuf().repeated(1, transactions);
            default -> metadata();
          });
    }
    return block.encode();
  }

  /** The signatures are followed by four entries that an orderer leaves empty. */
  private Protobuf metadata() {
    List<Bytes> encoded = signatures.stream().map(OrdererSignature::encode).toList();
    return new Protobuf()
        .message(1, new Protobuf().bytes(1, value).repeated(2, encoded))
        .repeated(1, Collections.nCopies(4, Bytes.EMPTY));
  }
}
