// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import static dev.hearsay.testkit.contracts.TestBlock.CONFIG;
import static dev.hearsay.testkit.contracts.TestBlock.DATA;
import static dev.hearsay.testkit.contracts.TestBlock.ENDORSER_TRANSACTION;
import static dev.hearsay.testkit.contracts.TestBlock.HEADER;
import static dev.hearsay.testkit.contracts.TestBlock.METADATA;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.config.ChannelLevel;
import dev.hearsay.domain.config.ChannelRules;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.policy.Policy;
import dev.hearsay.domain.policy.PolicyGroup;
import dev.hearsay.domain.policy.Principal.InRole;
import dev.hearsay.domain.policy.Principal.Role;
import dev.hearsay.domain.policy.Rule;
import dev.hearsay.domain.port.LedgerCrypto;
import dev.hearsay.domain.port.MessageCryptoService.BlockLink;
import dev.hearsay.testkit.contracts.TestBlock.OrdererSignature;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/**
 * The part of {@link CryptoContract} about blocks: their content, their signatures and their hashes
 * (identities §7).
 */
abstract class CryptoBlockContract extends CryptoMessageContract {

  /** More than the signatures of a real block need, even with a post-quantum algorithm. */
  private static final int PADDING_BYTES = 2 << 20;

  private TestBlock newBlock() {
    return unsignedBlock(
            transaction(CHANNEL, "pay 100"),
            transaction(CHANNEL, "pay 200"),
            transaction(CHANNEL, "pay 300"))
        .signedBy(orderer);
  }

  // ---- content

  private Answers hasValidContent(Bytes block) {
    return node.verifiesContent(CHANNEL, NUMBER, block);
  }

  private void assertInvalidContent(String forgery, TestBlock valid, Bytes forged) {
    assertRejected(forgery, hasValidContent(valid.encode()), hasValidContent(forged));
  }

  private void assertInvalidContent(String forgery, TestBlock valid, TestBlock forged) {
    assertInvalidContent(forgery, valid, forged.encode());
  }

  @Test
  void blockMustHaveTheClaimedNumber() {
    TestBlock block = newBlock();
    LongFunction<Answers> claiming =
        number ->
            node.verifiesContent(CHANNEL, number, block.encode())
                .and(node.verifiesHeader(CHANNEL, number, block.encode(HEADER, METADATA)));
    for (long claimed : List.of(NUMBER - 1, NUMBER + 1, NUMBER + (1L << 32), 0L)) {
      assertRejected(
          "block %s if it is claimed to be block %s".formatted(NUMBER, claimed),
          claiming.apply(NUMBER),
          claiming.apply(claimed));
    }
  }

  @Test
  void blockMustBelongToTheChannel() {
    node.join(channel.withId(OTHER_CHANNEL));
    for (ChannelId own : List.of(CHANNEL, OTHER_CHANNEL)) {
      Bytes block = unsignedBlock(transaction(own, "pay 100")).signedBy(orderer).encode();
      ChannelId other = own.equals(CHANNEL) ? OTHER_CHANNEL : CHANNEL;
      assertRejected(
          "a block of another channel that has the same orderers",
          node.verifiesContent(own, NUMBER, block),
          node.verifiesContent(other, NUMBER, block));
    }
    assertInvalidContent(
        "a block whose transaction names no channel",
        newBlock(),
        unsignedBlock(transaction(ChannelId.NONE, "pay 100")).signedBy(orderer));
  }

  @Test
  void dataHashCoversEveryTransaction() {
    TestBlock block = newBlock();
    for (int i = 0; i < block.transactions().size(); i++) {
      Bytes[] changed = block.transactions().toArray(Bytes[]::new);
      changed[i] = transaction(CHANNEL, "pay 900");
      assertInvalidContent(
          "a block whose transaction " + i + " does not match the data hash",
          block,
          block.withTransactions(changed));
    }
  }

  @Test
  void dataHashCoversTheNumberAndOrderOfTransactions() {
    TestBlock block = newBlock();
    Bytes first = block.transactions().getFirst();
    Bytes second = block.transactions().get(1);
    Bytes third = block.transactions().getLast();
    assertInvalidContent(
        "a block from which a transaction was removed",
        block,
        block.withTransactions(first, second));
    assertInvalidContent(
        "a block to which a transaction was added",
        block,
        block.withTransactions(first, second, third, third));
    assertInvalidContent(
        "a block whose transactions were reordered",
        block,
        block.withTransactions(first, third, second));
  }

  @Test
  void wholeDataHashIsCompared() {
    TestBlock block = unsignedBlock();
    Bytes hash = block.dataHash();
    for (Bytes wrong : List.of(Bytes.EMPTY, hash.slice(0, 16), Damage.flipLastBit(hash))) {
      assertInvalidContent(
          "a signed header whose data hash is empty, truncated or wrong in its last byte",
          block.signedBy(orderer),
          block.withDataHash(wrong).signedBy(orderer));
    }
  }

  /** The data hash covers the concatenation of the transactions, but not where each one ends. */
  @Test
  void transactionBoundariesCannotMove() {
    Bytes payload = TestBlock.payload(ENDORSER_TRANSACTION, CHANNEL, self, "pay 200");
    Bytes start = new Protobuf().bytes(1, payload).encode();
    Bytes end = new Protobuf().bytes(2, self.key().sign(payload)).encode();
    Bytes second = Damage.append(start, end);
    for (int type : List.of(ENDORSER_TRANSACTION, CONFIG)) {
      Bytes first = TestBlock.transaction(type, CHANNEL, self, "pay 100");
      TestBlock block = unsignedBlock(first, second).signedBy(orderer);
      TestBlock valid = type == CONFIG ? unsignedBlock(first).signedBy(orderer) : block;
      String kind =
          type == CONFIG ? "a block that begins with a CONFIG transaction, and" : "a block";
      assertInvalidContent(
          kind + " in which two transactions were merged into one malformed envelope",
          valid,
          block.withTransactions(Damage.append(first, second)));
      assertInvalidContent(
          kind + " in which a transaction was split into two malformed envelopes",
          valid,
          block.withTransactions(first, start, end));
      assertInvalidContent(
          kind + " to which an empty envelope was added",
          valid,
          block.withTransactions(first, second, Bytes.EMPTY));
    }
  }

  /**
   * A parser reads a transaction that is joined to a configuration as the configuration alone. The
   * block with two entries has the same hash, so nodes with equal hashes could differ.
   */
  @Test
  void configurationIsAloneInItsBlock() {
    Bytes ordinary = transaction(CHANNEL, "pay 100");
    Bytes configuration = TestBlock.transaction(CONFIG, CHANNEL, self, "configuration");
    TestBlock alone = unsignedBlock(configuration).signedBy(orderer);
    assertInvalidContent(
        "a block with one malformed envelope, in which a configuration hides a transaction",
        alone,
        unsignedBlock(Damage.append(ordinary, configuration)).signedBy(orderer));
    assertInvalidContent(
        "a block whose configuration is not alone, but follows a transaction",
        alone,
        unsignedBlock(ordinary, configuration).signedBy(orderer));
    assertInvalidContent(
        "a block whose configuration is not alone, but precedes a transaction",
        alone,
        unsignedBlock(configuration, ordinary).signedBy(orderer));
  }

  @Test
  void transactionNeedsASignature() {
    Bytes payload = TestBlock.payload(ENDORSER_TRANSACTION, CHANNEL, self, "pay 100");
    Function<Protobuf, TestBlock> blockOf =
        envelope -> unsignedBlock(envelope.encode()).signedBy(orderer);
    assertInvalidContent(
        "a block whose envelope is malformed because it has no signature",
        blockOf.apply(new Protobuf().bytes(1, payload).bytes(2, self.key().sign(payload))),
        blockOf.apply(new Protobuf().bytes(1, payload)));
  }

  @Test
  void genesisBlockHasValidContent() {
    Bytes payload = TestBlock.payload(CONFIG, CHANNEL, self, "configuration");
    TestBlock genesis =
        unsignedBlock(new Protobuf().bytes(1, payload).encode())
            .withNumber(0)
            .withPreviousHash(Bytes.EMPTY);

    assertAccepted(
        "a genesis block, whose only envelope has no signature",
        new Answers()
            .askVerdict(
                "verifyContent()",
                () -> LedgerCrypto.of(node.crypto()).verifyContent(CHANNEL, 0, genesis.encode())));
  }

  /** A node's protobuf parser merges the occurrences of a message field. */
  @Test
  void repeatedFieldsOfABlockAreVerifiedToo() {
    TestBlock block = newBlock();
    Bytes data = block.withTransactions(transaction(CHANNEL, "pay 900")).encode(DATA);
    assertInvalidContent(
        "a block with a second data field in front", block, Damage.append(data, block.encode()));
    assertInvalidContent(
        "a block with a second data field at the end", block, Damage.append(block.encode(), data));
    assertInvalidContent(
        "a block with a second header at the end",
        block,
        Damage.append(block.encode(), block.withNumber(NUMBER + 1).encode(HEADER)));
  }

  @Test
  void blockNeedsAHeaderAndTransactions() {
    TestBlock block = newBlock();
    assertInvalidContent("a block without its header", block, block.encode(DATA, METADATA));
    assertInvalidContent("a block without its data", block, block.encode(HEADER, METADATA));
    assertInvalidContent(
        "a signed block that has no transactions",
        block,
        TestBlock.of(algorithm, NUMBER, List.of()).signedBy(orderer));
  }

  /** No hash or signature covers these bytes, and every node would store and forward them. */
  @Test
  void blockCannotBePadded() {
    TestBlock block = newBlock();
    Bytes padding = Bytes.wrap(new byte[PADDING_BYTES]);
    Bytes inMetadata = new Protobuf().message(METADATA, new Protobuf().bytes(1, padding)).encode();
    Bytes unknownField = new Protobuf().bytes(15, padding).encode();
    for (Bytes padded :
        List.of(
            Damage.append(block.encode(), inMetadata),
            Damage.append(block.encode(), unknownField),
            block.plus(block.signatures().getFirst().withSignature(padding)).encode())) {
      assertInvalidContent("a block that is padded with 2 MiB of unsigned bytes", block, padded);
    }
  }

  @Test
  void malformedBlockIsRejected() {
    TestBlock block = newBlock();
    Answers valid = isBlock(block.encode(), block.encode(HEADER, METADATA));
    for (Bytes malformed : List.of(Bytes.EMPTY, Bytes.hex("ffffff"), Bytes.hex("0affffffff07"))) {
      assertRejected("bytes that are not a block", valid, isBlock(malformed, malformed));
    }
    for (Bytes damaged : Damage.throughout(block.encode(), 20)) {
      isBlock(damaged, damaged).assertAnswered("a damaged block");
    }
  }

  private Answers isBlock(Bytes block, Bytes header) {
    return hasValidContent(block)
        .and(node.verifiesHeader(CHANNEL, NUMBER, header))
        .ask("linkOf()", () -> node.crypto().linkOf(block).isKnown());
  }

  // ---- signatures

  private void assertNotSigned(String forgery, TestBlock valid, TestBlock forged) {
    assertRejected(
        forgery, node.verifiesSignatures(CHANNEL, valid), node.verifiesSignatures(CHANNEL, forged));
  }

  @Test
  void blockNeedsASignature() {
    for (long number : List.of(NUMBER, 0L, 1L)) {
      for (int type : List.of(ENDORSER_TRANSACTION, CONFIG)) {
        TestBlock block =
            unsignedBlock(TestBlock.transaction(type, CHANNEL, self, "data")).withNumber(number);
        assertNotSigned(
            "%s block %s without a signature"
                .formatted(type == CONFIG ? "configuration" : "ordinary", number),
            block.signedBy(orderer),
            block);
      }
    }
    TestBlock block = newBlock();
    assertRejected(
        "a block without its metadata",
        node.verifiesSignatures(CHANNEL, block),
        node.verifiesBlock(CHANNEL, NUMBER, block.encode(HEADER, DATA))
            .and(node.verifiesHeader(CHANNEL, NUMBER, block.encode(HEADER))));
  }

  @Test
  void blockSignatureMustBeCorrect() {
    TestBlock block = newBlock();
    Bytes signature = block.signatures().getFirst().signature();
    List<Bytes> damaged = new ArrayList<>(Damage.toSignature(signature));
    if (algorithm.hasLowS()) {
      damaged.add(orderer.key().withOtherS(signature));
    }
    Answers valid = node.verifiesSignatures(CHANNEL, block);
    for (Bytes each : damaged) {
      assertRejected(
          "a block whose signature is damaged or has a high S value",
          valid,
          node.verifiesSignatures(
              CHANNEL, block.withLastSignature(same -> same.withSignature(each))));
    }
  }

  @Test
  void blockSignatureCoversTheHeader() {
    TestBlock block = newBlock();
    TestBlock other = unsignedBlock(transaction(CHANNEL, "pay 900"));
    assertNotSigned(
        "a block whose number was changed after it was signed",
        block,
        block.withNumber(NUMBER + 1));
    assertNotSigned(
        "a block whose previous hash was changed after it was signed",
        block,
        block.withPreviousHash(Damage.flipLastBit(block.previousHash())));
    assertNotSigned(
        "a block whose data and data hash were changed after it was signed",
        block,
        other.withSignatures(block.signatures()));
  }

  @Test
  void blockSignatureCoversTheMetadata() {
    TestBlock block = newBlock();
    assertNotSigned(
        "a block whose last configuration number was changed after it was signed",
        block,
        block.withValue(TestBlock.lastConfiguration(3)));
    assertNotSigned(
        "a block whose signature header was changed after it was signed",
        block,
        block.withLastSignature(valid ->
            new OrdererSignature(
                Damage.flipLastBit(valid.signatureHeader()), valid.signature(), Bytes.EMPTY)));
  }

  @Test
  void blockNumbersAreUnsigned() {
    for (long number : List.of(128L, 1L << 32, Long.MIN_VALUE, -2L)) {
      assertAccepted(
          "block " + Long.toUnsignedString(number),
          node.verifiesSignatures(CHANNEL, unsignedBlock().withNumber(number).signedBy(orderer)));
    }
  }

  // ---- the block validation policy

  @Test
  void onlyOrderersSignBlocks() {
    TestBlock block = unsignedBlock();
    for (TestMember signer : List.of(member, self, org.newMember(Role.ORDERER))) {
      assertNotSigned(
          "a block that a member of an application organization signed",
          block.signedBy(orderer),
          block.signedBy(signer));
    }
  }

  @Test
  void signerMustSatisfyTheBlockValidationPolicy() {
    TestBlock block = unsignedBlock();
    node.join(channel.withBlockValidation(signedBy(new InRole(ordererOrg.org(), Role.ORDERER))));
    assertNotSigned(
        "a block whose signer lacks the role that the BlockValidation policy requires",
        block.signedBy(orderer),
        block.signedBy(orderer.with(valid -> valid.withUnits("client"))));

    Supplier<Answers> verifies = () -> node.verifiesSignatures(CHANNEL, block.signedBy(orderer));
    assertRejected(
        "a block of a channel that has no BlockValidation policy",
        askAfter(channel, verifies),
        askAfter(channel.withGroup(ChannelRules.ORDERER, PolicyGroup.EMPTY), verifies));
  }

  /**
   * Returns {@link #channel} with blocks that two members of the orderer organization must sign.
   */
  private TestChannel withQuorumOfTwo() {
    Rule anyMember = new Rule.SignedBy(0);
    return channel.withBlockValidation(
        new Policy.OfSigners(
            new Rule.AtLeast(2, List.of(anyMember, anyMember)),
            List.of(new InRole(ordererOrg.org(), Role.MEMBER))));
  }

  @Test
  void quorumNeedsDistinctValidSignatures() {
    node.join(withQuorumOfTwo());
    TestBlock signedOnce = newBlock();
    TestBlock valid = signedOnce.signedBy(orderer.sibling());
    TestBlock damaged =
        valid.withLastSignature(last -> last.withSignature(Damage.flipLastBit(last.signature())));
    assertNotSigned("a block with too few signatures", valid, signedOnce);
    assertNotSigned("a block whose second signature is damaged", valid, damaged);
    assertNotSigned(
        "a block whose first signature is damaged",
        valid.withSignatures(valid.signatures().reversed()),
        damaged.withSignatures(damaged.signatures().reversed()));
    for (TestMember same : encodingsOf(orderer)) {
      assertNotSigned("a block that one orderer signed twice", valid, signedOnce.signedBy(same));
    }
  }

  @Test
  void additionalInvalidSignatureIsIgnored() {
    Bytes unknown =
        new Protobuf().bytes(1, member.withPem(Bytes.EMPTY).identity().serialized()).encode();
    TestBlock block = unsignedBlock().plus(new OrdererSignature(unknown, MESSAGE, Bytes.EMPTY));
    assertAccepted(
        "a block whose valid signature follows one with an invalid signer",
        node.verifiesSignatures(CHANNEL, block.signedBy(orderer)));
  }

  // ---- BFT

  @Test
  void consenterNumberIdentifiesTheSigner() {
    needs(CryptoFeature.BFT_CONSENTERS);
    TestMember second = orderer.sibling();
    node.join(channel.withConsenters(orderer, second));
    TestBlock block = unsignedBlock();
    TestBlock valid = block.signedAs(2, second);
    assertNotSigned("a block with another consenter's number", valid, block.signedAs(1, second));
    for (TestMember signer : List.of(orderer, second)) {
      assertNotSigned("a block with an unknown consenter number", valid, block.signedAs(3, signer));
    }
    assertNotSigned(
        "a block whose identifier header was changed after it was signed",
        valid,
        valid.withLastSignature(same ->
            new OrdererSignature(
                Bytes.EMPTY, same.signature(), Damage.flipLastBit(same.identifierHeader()))));
    Bytes otherHeader = block.signedBy(orderer).signatures().getFirst().signatureHeader();
    assertNotSigned(
        "a consenter's signature to which a signature header was added",
        valid,
        valid.withLastSignature(
            same -> new OrdererSignature(otherHeader, same.signature(), same.identifierHeader())));
  }

  @Test
  void consenterMustBeAValidMember() {
    needs(CryptoFeature.BFT_CONSENTERS);
    TestChannel revoking =
        TestChannel.of(CHANNEL, List.of(local, org), List.of(ordererOrg.revoking(orderer)));
    TestBlock block = unsignedBlock().signedAs(1, orderer);
    Supplier<Answers> verifies = () -> node.verifiesSignatures(CHANNEL, block);
    assertRejected(
        "a block that a revoked consenter signed",
        askAfter(channel.withConsenters(orderer), verifies),
        askAfter(revoking.withConsenters(orderer), verifies));
    assertRejected(
        "a consenter number in a channel without the capability V3_0",
        askAfter(channel.withConsenters(orderer), verifies),
        askAfter(channel.withConsenters(orderer).withLevel(ChannelLevel.V1_4_3), verifies));
  }

  @Test
  void consenterCountsOnce() {
    needs(CryptoFeature.BFT_CONSENTERS);
    TestMember second = orderer.sibling();
    node.join(withQuorumOfTwo().withConsenters(orderer, second));
    TestBlock signedOnce = unsignedBlock().signedAs(1, orderer);
    TestBlock valid = signedOnce.signedAs(2, second);
    assertNotSigned("a block that too few consenters signed", valid, signedOnce);
    assertNotSigned(
        "a block that one consenter signed twice", valid, signedOnce.signedAs(1, orderer));
    assertNotSigned(
        "a block that one consenter signed with both its number and its identity",
        valid,
        signedOnce.signedBy(orderer));
  }

  // ---- hashes

  @Test
  void linkHasTheHashOfTheHeaderAndThePreviousHash() {
    for (long number : List.of(NUMBER, 128L, -2L)) {
      TestBlock block = unsignedBlock().withNumber(number).signedBy(orderer);
      BlockLink link =
          new BlockLink(algorithm.hash(List.of(block.headerBytes())), block.previousHash());
      for (Bytes encoded : List.of(block.encode(), block.encode(HEADER, METADATA))) {
        assertThat(node.crypto().linkOf(Buffers.view(encoded)))
            .as("linkOf() returns the hash of the header in DER format, and the previous hash")
            .isEqualTo(link);
      }
    }
  }

  @Test
  void blockIsVerifiableOnceTheLedgerHasReachedIt() {
    TestBlock block = unsignedBlock().withValue(TestBlock.lastConfiguration(NUMBER + 5));
    assertThat(node.crypto().verifiableFrom(CHANNEL, NUMBER, block.signedBy(orderer).encode()))
        .as("verifiableFrom() does not exceed the block's number")
        .isBetween(0L, NUMBER);
    assertThat(node.crypto().verifiableFrom(CHANNEL, NUMBER, Bytes.hex("ffffff")))
        .as("verifiableFrom() for bytes that are not a block")
        .isZero();
  }
}
