// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.block;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import dev.hearsay.crypto.fixture.TestBlocks;
import dev.hearsay.crypto.fixture.TestOrg;
import dev.hearsay.crypto.msp.Msp;
import dev.hearsay.crypto.msp.Role;
import dev.hearsay.crypto.msp.SigningIdentity;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.MessageCryptoService.BlockVerdict;
import dev.hearsay.wire.BlockHashes;
import dev.hearsay.wire.ZeroCopy;
import dev.hearsay.wire.common.Block;
import dev.hearsay.wire.common.BlockMetadata;
import dev.hearsay.wire.common.Envelope;
import dev.hearsay.wire.common.Metadata;
import dev.hearsay.wire.common.MetadataSignature;
import dev.hearsay.wire.common.SignatureHeader;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class FabricBlockVerifierTest {

  private static final ChannelId CHANNEL = ChannelId.of("mychannel");
  private static final long NUMBER = 7;
  private static final String UNSATISFIED = "do not satisfy the channel's policy";

  private final TestOrg orderers = new TestOrg("OrdererMSP");
  private final Msp msp = orderers.msp();
  private final SigningIdentity orderer = orderers.signer("orderer0", Role.ORDERER);
  private final SigningIdentity peer = new TestOrg("Org1MSP").signer("peer0", Role.PEER);
  private final FabricBlockVerifier verifier = new SingleOrganizationPolicy(msp).verifier(CHANNEL);
  private final Block good = signedBlock(transaction());
  private final Block.Builder unsigned = block(transaction());
  private final MetadataSignature signature = TestBlocks.signature(unsigned, orderer);

  private static Block.Builder block(ByteString... transactions) {
    return TestBlocks.unsigned(NUMBER, List.of(transactions));
  }

  private Block signedBlock(ByteString... transactions) {
    return TestBlocks.signed(block(transactions), List.of(orderer));
  }

  private static ByteString transaction() {
    return TestBlocks.transaction(CHANNEL, TestBlocks.TRANSACTION);
  }

  @Test
  void blockSignedByAnOrdererIsValid() {
    assertValid(signedBlock(transaction(), transaction()));
    assertValid(TestBlocks.signed(block(transaction()), List.of(peer, orderer)));
  }

  @Test
  void paddedBlockIsRejected() {
    ByteString padding = ByteString.copyFrom(new byte[100_000]);
    UnknownFieldSet unknown =
        UnknownFieldSet.newBuilder()
            .addField(99, UnknownFieldSet.Field.newBuilder().addLengthDelimited(padding).build())
            .build();
    ByteString bogusSignature =
        Metadata.newBuilder()
            .addSignatures(MetadataSignature.newBuilder().setSignature(padding))
            .build()
            .toByteString();
    ByteString signatures = good.getMetadata().getMetadata(0).concat(bogusSignature);

    for (Block.Builder padded :
        List.of(
            good.toBuilder().setMetadata(good.getMetadata().toBuilder().addMetadata(padding)),
            good.toBuilder().setMetadata(good.getMetadata().toBuilder().setMetadata(0, signatures)),
            good.toBuilder().setData(good.getData().toBuilder().setUnknownFields(unknown)),
            good.toBuilder().setUnknownFields(unknown))) {
      assertRejected(padded.build(), "padded");
      assertThat(verifier.verifyContent(NUMBER, bytes(padded.build())))
          .isInstanceOf(BlockVerdict.Refused.class);
    }
  }

  @Test
  void largeSignaturesAreValidInAnOldBlockEvenIfTheSignersHaveLeft() {
    Bytes block = bytes(withLargeSignature(100_000));

    assertThat(verifier.verify(NUMBER, block)).isEqualTo(new BlockVerdict.Valid());
    assertThat(verifierOfOthers().verifyContent(NUMBER, block)).isEqualTo(new BlockVerdict.Valid());
  }

  @Test
  void signaturesAboveTheLimitMustBeValidInAnOldBlock() {
    Bytes block = bytes(withLargeSignature(1_100_000));

    assertThat(verifier.verifyContent(NUMBER, block)).isEqualTo(new BlockVerdict.Valid());
    assertThat(verifierOfOthers().verifyContent(NUMBER, block))
        .isInstanceOf(BlockVerdict.Refused.class);
  }

  private static FabricBlockVerifier verifierOfOthers() {
    return new SingleOrganizationPolicy(new TestOrg("OtherMSP").msp()).verifier(CHANNEL);
  }

  private Block withLargeSignature(int size) {
    ByteString nonce = ByteString.copyFrom(new byte[size]);
    ByteString header =
        signature
            .getSignatureHeader()
            .concat(SignatureHeader.newBuilder().setNonce(nonce).build().toByteString());
    ByteString signed =
        header.concat(ZeroCopy.toByteString(BlockHashes.headerBytes(good.getHeader())));
    Metadata signatures =
        Metadata.newBuilder()
            .addSignatures(
                MetadataSignature.newBuilder()
                    .setSignatureHeader(header)
                    .setSignature(
                        ZeroCopy.toByteString(orderer.key().sign(ZeroCopy.toBytes(signed)))))
            .build();
    return good.toBuilder()
        .setMetadata(good.getMetadata().toBuilder().setMetadata(0, signatures.toByteString()))
        .build();
  }

  @Test
  void validityFlagsOfManyTransactionsAreNotPadding() {
    int count = 5_000;
    ByteString large =
        envelope(transaction()).toBuilder()
            .setSignature(ByteString.copyFrom(new byte[1_000]))
            .build()
            .toByteString();
    Block full =
        TestBlocks.signed(
            TestBlocks.unsigned(NUMBER, Collections.nCopies(count, large)), List.of(orderer));
    ByteString flags = ByteString.copyFrom(new byte[count]);

    assertValid(
        full.toBuilder().setMetadata(full.getMetadata().toBuilder().addMetadata(flags)).build());
  }

  @Test
  void headerIsVerifiedWithoutTheTransactions() {
    Block header = good.toBuilder().clearData().build();
    Block bare = header.toBuilder().clearMetadata().build();

    assertThat(verifier.verifyHeader(NUMBER, bytes(header))).isEqualTo(new BlockVerdict.Valid());
    assertRejected(header, "no transaction");
    assertThat(verifier.verifyHeader(NUMBER + 1, bytes(header)))
        .isInstanceOf(BlockVerdict.Refused.class);
    assertThat(verifier.verifyHeader(NUMBER, bytes(bare))).isInstanceOf(BlockVerdict.Refused.class);
  }

  @Test
  void blockCanBeVerifiedOnceTheLedgerHasItsConfiguration() {
    BlockMaker maker = new BlockMaker(CHANNEL, orderer, new SplittableRandom(1));
    Bytes hash = Bytes.utf8("hash");
    Bytes block = maker.after(6, hash, 3).next(10).serialized();
    Bytes configuration = maker.after(6, hash, 7).next(10).serialized();

    assertThat(verifier.verifiableFrom(7, block)).isEqualTo(4);
    assertThat(verifier.verifiableFrom(7, configuration)).isEqualTo(7);
  }

  @Test
  void noConfigurationMakesADamagedBlockValid() {
    Block.Builder damaged = good.toBuilder();
    damaged.getDataBuilder().addData(transaction());

    assertThat(verifier.verifiableFrom(NUMBER, bytes(good))).isPositive();
    assertThat(verifier.verifiableFrom(NUMBER, bytes(damaged.build()))).isZero();
    assertThat(verifier.verifiableFrom(NUMBER + 1, bytes(good))).isZero();
    assertThat(verifier.verifiableFrom(NUMBER, bytes(block(transaction()).build()))).isZero();
    assertThat(verifier.verifiableFrom(NUMBER, Bytes.utf8("no block"))).isZero();
  }

  @Test
  void numberMustBeTheClaimedOne() {
    assertThat(verifier.verify(NUMBER + 1, bytes(good)))
        .isEqualTo(new BlockVerdict.Refused("it was sent as block 8 but has the number 7"));
  }

  @Test
  void headerIsRequired() {
    Block.Builder headless = block(transaction()).clearHeader();
    assertRejected(TestBlocks.signed(headless, List.of(orderer)), "no header");
  }

  @Test
  void transactionsMustBelongToTheChannel() {
    assertRejected(signedBlock(), "contains no transaction");
    ByteString other = TestBlocks.transaction(ChannelId.of("other"), TestBlocks.TRANSACTION);
    assertRejected(signedBlock(other), "does not belong to channel mychannel");
    ByteString nonsense = ByteString.copyFromUtf8("nonsense");
    assertRejected(signedBlock(nonsense), "does not belong to channel mychannel");
  }

  @Test
  void metadataIsRequired() {
    assertRejected(block(transaction()).build(), "no metadata");
    assertRejected(
        block(transaction()).setMetadata(BlockMetadata.getDefaultInstance()).build(),
        "no metadata");
  }

  @Test
  void transactionsMustBeWellFormed() {
    Envelope envelope = envelope(transaction());
    for (ByteString bad :
        List.of(
            envelope.toBuilder().clearSignature().build().toByteString(),
            envelope.toBuilder().clearPayload().build().toByteString(),
            swapped(envelope),
            ByteString.copyFromUtf8("nonsense"),
            ByteString.EMPTY)) {
      assertRejected(signedBlock(transaction(), bad), "malformed");
    }
    ByteString withUnknownField = transaction().concat(ByteString.fromHex("9a0602aabb"));
    assertValid(signedBlock(transaction(), withUnknownField));
  }

  private static Envelope envelope(ByteString transaction) {
    try {
      return Envelope.parseFrom(transaction);
    } catch (InvalidProtocolBufferException e) {
      throw new AssertionError(e);
    }
  }

  /** The same envelope with its fields in the other order. */
  private static ByteString swapped(Envelope envelope) {
    return envelope.toBuilder()
        .clearPayload()
        .build()
        .toByteString()
        .concat(envelope.toBuilder().clearSignature().build().toByteString());
  }

  @Test
  void configurationNeedsNoClientSignature() {
    ByteString config = TestBlocks.transaction(CHANNEL, TestBlocks.CONFIG);
    ByteString bare = envelope(config).toBuilder().clearSignature().build().toByteString();
    assertValid(signedBlock(bare));
    assertRejected(signedBlock(bare, transaction()), "together with other transactions");
  }

  @Test
  void configurationCannotHideATransaction() {
    ByteString signed = TestBlocks.transaction(CHANNEL, TestBlocks.CONFIG);
    ByteString bare = envelope(signed).toBuilder().clearSignature().build().toByteString();

    for (ByteString config : List.of(signed, bare)) {
      Block joined = signedBlock(transaction().concat(config));
      Block split = signedBlock(transaction(), config);
      assertThat(joined.getHeader()).isEqualTo(split.getHeader());

      assertRejected(joined, "malformed");
      assertRejected(split, "together with other transactions");
      assertThat(Stream.of(joined, split).map(each -> verifier.verifyContent(NUMBER, bytes(each))))
          .allMatch(BlockVerdict.Refused.class::isInstance);
    }
  }

  @Test
  void dataHashMustMatchTheTransactions() {
    Block more =
        good.toBuilder().setData(good.getData().toBuilder().addData(transaction())).build();
    assertRejected(more, "data hash");
  }

  @Test
  void signaturesOfOthersAreNotAccepted() {
    assertRejected(TestBlocks.signed(block(transaction()), List.of(peer)), UNSATISFIED);
    assertRejected(TestBlocks.signed(block(transaction()), List.of()), UNSATISFIED);
    SigningIdentity unrelated = new TestOrg("OrdererMSP").signer("orderer0", Role.ORDERER);
    assertRejected(TestBlocks.signed(block(transaction()), List.of(unrelated)), UNSATISFIED);
  }

  @Test
  void signatureCoversHeaderAndMetadata() {
    Block.Builder other = TestBlocks.unsigned(NUMBER + 1, List.of(transaction()));
    MetadataSignature foreign = TestBlocks.signature(other, orderer);
    Metadata metadata = Metadata.newBuilder().addSignatures(foreign).build();
    assertRejected(with(metadata), UNSATISFIED);
    Metadata otherValue =
        Metadata.newBuilder()
            .setValue(ByteString.copyFromUtf8("another value"))
            .addSignatures(signature)
            .build();
    assertRejected(with(otherValue), UNSATISFIED);
  }

  @Test
  void validSignatureIsFoundAfterAnInvalidOneOfTheSameOrderer() {
    MetadataSignature bad = signature.toBuilder().setSignature(ByteString.EMPTY).build();
    assertValid(with(signed(bad, signature)));
  }

  @Test
  void malformedSignatureHeaderInvalidatesTheBlockButAnEmptyOneDoesNot() {
    MetadataSignature unreadable =
        signature.toBuilder().setSignatureHeader(ByteString.fromHex("ffff")).build();
    assertRejected(with(signed(signature, unreadable)), "signatures is malformed");
    MetadataSignature numbered = signature.toBuilder().clearSignatureHeader().build();
    assertValid(with(signed(numbered, signature)));
  }

  @Test
  void tooManySignaturesAreRejected() {
    Metadata many =
        Metadata.newBuilder()
            .addAllSignatures(
                Collections.nCopies(FabricBlockVerifier.MAX_SIGNATURES + 1, signature))
            .build();
    assertRejected(with(many), "more than 256 signatures");
  }

  private Block with(Metadata metadata) {
    return TestBlocks.with(unsigned.clone(), metadata).build();
  }

  private static Metadata signed(MetadataSignature first, MetadataSignature second) {
    return Metadata.newBuilder()
        .setValue(ByteString.copyFromUtf8("last configuration"))
        .addSignatures(first)
        .addSignatures(second)
        .build();
  }

  @Test
  void malformedBytesAreRejected() {
    assertThat(verifier.verify(0, Bytes.hex("ffff")))
        .isEqualTo(new BlockVerdict.Refused("the block or one of its signatures is malformed"));
    assertThat(verifier.verify(0, Bytes.EMPTY))
        .isEqualTo(new BlockVerdict.Refused("it has no header"));
  }

  private void assertValid(Block block) {
    assertThat(verifier.verify(NUMBER, bytes(block))).isEqualTo(new BlockVerdict.Valid());
  }

  private void assertRejected(Block block, String detail) {
    assertThat(verifier.verify(NUMBER, bytes(block)))
        .isInstanceOfSatisfying(
            BlockVerdict.Refused.class, refused -> assertThat(refused.detail()).contains(detail));
  }

  private static Bytes bytes(Block block) {
    return Bytes.wrap(block.toByteArray());
  }
}
