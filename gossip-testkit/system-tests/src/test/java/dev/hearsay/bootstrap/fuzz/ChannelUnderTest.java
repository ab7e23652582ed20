// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.fuzz;

import static dev.hearsay.bootstrap.fuzz.Protobufs.bytes;
import static dev.hearsay.bootstrap.fuzz.Protobufs.concat;
import static dev.hearsay.bootstrap.fuzz.Protobufs.field;
import static dev.hearsay.bootstrap.fuzz.Protobufs.nested;

import dev.hearsay.bootstrap.embed.EmbeddedNode;
import dev.hearsay.bootstrap.embed.NodeBuilder;
import dev.hearsay.crypto.BcCrypto;
import dev.hearsay.crypto.CryptoSettings;
import dev.hearsay.crypto.block.BlockHeadline;
import dev.hearsay.crypto.block.BlockMaker;
import dev.hearsay.crypto.block.ConfigUpdateMaker;
import dev.hearsay.crypto.signature.ProviderPreference;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.MessageCryptoService.BlockVerdict;
import dev.hearsay.fixtures.SampleNetwork;
import dev.hearsay.wire.BlockHashes;
import dev.hearsay.wire.SignedEnvelopes;
import dev.hearsay.wire.Transaction;
import dev.hearsay.wire.ZeroCopy;
import dev.hearsay.wire.common.Block;
import dev.hearsay.wire.common.BlockHeader;
import dev.hearsay.wire.common.ChannelHeader;
import dev.hearsay.wire.common.ConfigEnvelope;
import dev.hearsay.wire.common.ConfigGroup;
import dev.hearsay.wire.common.Envelope;
import dev.hearsay.wire.common.Header;
import dev.hearsay.wire.common.Payload;
import dev.hearsay.wire.config.ConfigBlocks;
import dev.hearsay.wire.config.ConfigUpdates;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;

/** A channel with real keys, a peer's crypto adapter that has joined it, and blocks for it. */
final class ChannelUnderTest {
  static final ChannelId NAME = ChannelId.of("mychannel");

  private final Path peer;
  private final Bytes genesis;
  private final BcCrypto crypto;
  private final BlockMaker orderer;
  private final ConfigUpdateMaker administrator;

  ChannelUnderTest(Path directory) throws IOException {
    SampleNetwork keys = new SampleNetwork(directory, 2);
    Path file = keys.genesis(NAME.toString(), keys.firstOrgInChannel());
    peer = keys.peer(0).mspFolder().resolveSibling("");
    genesis = Bytes.wrap(Files.readAllBytes(file));
    crypto =
        BcCrypto.open(
            CryptoSettings.of(peer.resolve("msp"), "Org1MSP"),
            SignatureProvider.select(ProviderPreference.AUTO),
            Instant.now());
    crypto.channels().accept(ConfigBlocks.read(genesis).orElseThrow());
    orderer = keys.blockMaker(NAME);
    administrator =
        new ConfigUpdateMaker(List.of(keys.administrators().getFirst()), new SplittableRandom(1));
  }

  /** A node of the peer, on any free port. */
  NodeBuilder node() {
    return EmbeddedNode.member("Org1MSP", peer).endpoint("localhost:0");
  }

  Bytes genesis() {
    return genesis;
  }

  BcCrypto crypto() {
    return crypto;
  }

  ConfigUpdateMaker administrator() {
    return administrator;
  }

  /** The orderer, ready to sign block 1. */
  BlockMaker orderer() {
    return orderer.after(0, BlockHeadline.of(genesis).orElseThrow().hash(), 0);
  }

  BlockVerdict verify(Bytes block) {
    return crypto.service().verifyBlock(NAME, 1, block);
  }

  /** The next configuration, with an update that the administrator has signed. */
  ConfigEnvelope changed(UnaryOperator<ConfigGroup.Builder> change) {
    return ConfigUpdates.apply(genesis, administrator.update(genesis, change));
  }

  /** Block 1 with any bytes in place of a configuration. A valid member signs the transaction. */
  Bytes configurationBlock(Bytes content) {
    Bytes signer =
        ZeroCopy.toBytes(
            SignedEnvelopes.signatureHeader(
                crypto.service().self().identity(), Bytes.utf8("nonce")));
    Bytes payload =
        concat(
            nested(signer, Payload.HEADER_FIELD_NUMBER, Header.SIGNATURE_HEADER_FIELD_NUMBER),
            payload(channelHeader(Transaction.CONFIG), content));
    return blockOf(List.of(envelope(payload, crypto.service().sign(payload))));
  }

  /** Block 1 with a correct data hash and no signature. */
  static Bytes blockOf(List<Bytes> transactions) {
    return blockOf(1, transactions, Bytes.EMPTY);
  }

  /** A block with a correct data hash and any bytes in place of its signatures. */
  static Bytes blockOf(long number, List<Bytes> transactions, Bytes signatures) {
    Block.Builder block =
        Block.newBuilder()
            .setHeader(
                BlockHeader.newBuilder()
                    .setNumber(number)
                    .setDataHash(ZeroCopy.toByteString(BlockHashes.dataHash(transactions))));
    transactions.forEach(each -> block.getDataBuilder().addData(ZeroCopy.toByteString(each)));
    block.getMetadataBuilder().addMetadata(ZeroCopy.toByteString(signatures));
    return bytes(block.build());
  }

  static Bytes channelHeader(int type) {
    return bytes(
        ChannelHeader.newBuilder().setType(type).setChannelId("mychannel").setTxId("tx").build());
  }

  static Bytes payload(Bytes channelHeader, Bytes data) {
    return concat(
        nested(channelHeader, Payload.HEADER_FIELD_NUMBER, Header.CHANNEL_HEADER_FIELD_NUMBER),
        field(Payload.DATA_FIELD_NUMBER, data));
  }

  static Bytes envelope(Bytes payload, Bytes signature) {
    return concat(
        field(Envelope.PAYLOAD_FIELD_NUMBER, payload),
        field(Envelope.SIGNATURE_FIELD_NUMBER, signature));
  }

  /** An endorser transaction whose results are a {@code TxReadWriteSet}. */
  static Bytes endorsed(Bytes results) {
    Bytes data = nested(results, 1, 2, 2, 1, 2, 1);
    return envelope(
        payload(channelHeader(Transaction.ENDORSER_TRANSACTION), data), Bytes.utf8("signature"));
  }

  /** The entry of a {@code HashedRWSet} that purges a key, whose hash begins with a number. */
  static Bytes purge(int key) {
    Bytes hash = Bytes.wrap(ByteBuffer.allocate(32).putInt(key).array());
    return field(2, concat(field(1, hash), Bytes.hex("2001")));
  }

  /** A {@code TxReadWriteSet} with one collection. */
  static Bytes results(Bytes hashedWrites) {
    Bytes collection = concat(field(1, Bytes.utf8("secrets")), field(2, hashedWrites));
    return field(2, concat(field(1, Bytes.utf8("chaincode")), field(3, collection)));
  }
}
