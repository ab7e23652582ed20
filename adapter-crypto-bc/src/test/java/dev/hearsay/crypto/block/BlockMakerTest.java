// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.block;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.hearsay.crypto.base.CryptoConfigurationException;
import dev.hearsay.crypto.fixture.TestOrg;
import dev.hearsay.crypto.generate.CryptoGenerator;
import dev.hearsay.crypto.generate.GeneratorSettings;
import dev.hearsay.crypto.generate.KeyAlgorithm;
import dev.hearsay.crypto.generate.OrganizationPlan;
import dev.hearsay.crypto.msp.Msp;
import dev.hearsay.crypto.msp.Role;
import dev.hearsay.crypto.msp.SigningIdentity;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.MessageCryptoService.BlockLink;
import dev.hearsay.domain.port.MessageCryptoService.BlockVerdict;
import dev.hearsay.wire.BlockHashes;
import dev.hearsay.wire.HashFunction;
import dev.hearsay.wire.TransactionPayloads;
import dev.hearsay.wire.ZeroCopy;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.SplittableRandom;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.ChannelHeader;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.HeaderType;
import org.hyperledger.fabric.protos.common.LastConfig;
import org.hyperledger.fabric.protos.common.Metadata;
import org.hyperledger.fabric.protos.common.OrdererBlockMetadata;
import org.hyperledger.fabric.protos.common.Payload;
import org.hyperledger.fabric.protos.ledger.rwset.TxReadWriteSet;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRWSet;
import org.hyperledger.fabric.protos.peer.ChaincodeAction;
import org.hyperledger.fabric.protos.peer.ChaincodeActionPayload;
import org.hyperledger.fabric.protos.peer.ProposalResponsePayload;
import org.hyperledger.fabric.protos.peer.Transaction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Verifies created blocks, and decodes them with the classes that Fabric publishes. */
final class BlockMakerTest {

  private static final ChannelId CHANNEL = ChannelId.of("mychannel");

  private final TestOrg org = new TestOrg("OrdererMSP");
  private final Msp msp = org.msp();
  private final SigningIdentity orderer = org.signer("orderer0", Role.ORDERER);
  private final BlockMaker maker = new BlockMaker(CHANNEL, orderer, new SplittableRandom(7));

  @Test
  void createdBlocksAreValid() {
    FabricBlockVerifier verifier = new SingleOrganizationPolicy(msp).verifier(CHANNEL);
    for (long number = 1; number <= 3; number++) {
      MadeBlock made = maker.next(1024);
      assertThat(made.number()).isEqualTo(number);
      assertThat(verifier.verify(number, made.serialized())).isEqualTo(new BlockVerdict.Valid());
    }
  }

  @Test
  void eachBlockContainsTheHashOfThePreviousHeader() {
    BlockLink first = BlockHashes.linkOf(maker.next(1).serialized(), HashFunction.SHA256);
    BlockLink second = BlockHashes.linkOf(maker.next(1).serialized(), HashFunction.SHA256);
    assertThat(second.previousHash()).isEqualTo(first.hash());
    assertThat(first.previousHash().toArray()).isEqualTo(new byte[32]);
  }

  @Test
  void fabricDecodesTheTransactionAndMetadata() throws InvalidProtocolBufferException {
    Block block = fabrics(maker.next(1000));
    Payload payload =
        Payload.parseFrom(Envelope.parseFrom(block.getData().getData(0)).getPayload());
    ChannelHeader header = ChannelHeader.parseFrom(payload.getHeader().getChannelHeader());
    assertThat(header.getType()).isEqualTo(HeaderType.ENDORSER_TRANSACTION_VALUE);
    assertThat(header.getChannelId()).isEqualTo("mychannel");
    assertThat(payload.getData().size()).isEqualTo(1000);
    assertThat(block.getMetadata().getMetadataCount()).isEqualTo(5);
    Metadata signatures = Metadata.parseFrom(block.getMetadata().getMetadata(0));
    OrdererBlockMetadata signed = OrdererBlockMetadata.parseFrom(signatures.getValue());
    assertThat(signed.getLastConfig()).isEqualTo(LastConfig.getDefaultInstance());
    assertThat(signed.hasLastConfig()).isTrue();
  }

  @Test
  void fabricDecodesEndorsedTransactions() throws InvalidProtocolBufferException {
    SigningIdentity endorser = org.signer("peer0", Role.PEER);
    TransactionMaker transactions =
        new TransactionMaker(
            CHANNEL,
            List.of(orderer),
            List.of(endorser),
            () -> Instant.EPOCH,
            new SplittableRandom(7));

    MadeBlock made = maker.containing(transactions.incompressible(10), transactions.endorsed());

    assertThat(new SingleOrganizationPolicy(msp).verifier(CHANNEL).verify(1, made.serialized()))
        .isEqualTo(new BlockVerdict.Valid());
    var transaction =
        Transaction.parseFrom(TransactionPayloads.in(made.serialized()).getLast().toArray());
    var action =
        ChaincodeActionPayload.parseFrom(transaction.getActions(0).getPayload()).getAction();
    var endorsement = action.getEndorsements(0);
    Bytes signed =
        ZeroCopy.toBytes(action.getProposalResponsePayload().concat(endorsement.getEndorser()));
    assertThat(
            endorser
                .key()
                .verificationKey()
                .verify(ZeroCopy.toBytes(endorsement.getSignature()), signed))
        .isTrue();
    var response = ProposalResponsePayload.parseFrom(action.getProposalResponsePayload());
    var results =
        TxReadWriteSet.parseFrom(ChaincodeAction.parseFrom(response.getExtension()).getResults());
    KVRWSet changes = KVRWSet.parseFrom(results.getNsRwset(0).getRwset());
    assertThat(changes.getWrites(0).getValue().toStringUtf8())
        .contains("shipment-", changes.getReads(0).getKey());
  }

  @Test
  void contentOfATransactionCanBeGivenAndReadAgain() {
    MadeBlock made = maker.next("grüße");

    assertThat(TransactionPayloads.in(made.serialized())).containsExactly(Bytes.utf8("grüße"));
    assertThat(TransactionPayloads.in(Bytes.utf8("no block"))).isEmpty();
  }

  @Test
  void newMakerContinuesTheChainAfterASerializedBlock() {
    Bytes last = maker.after(6, Bytes.EMPTY, 3).next(10).serialized();
    BlockMaker restarted = new BlockMaker(CHANNEL, orderer, new SplittableRandom(8));

    MadeBlock next = restarted.after(last).next("more");

    assertThat(next.number()).isEqualTo(8);
    assertThat(BlockHashes.linkOf(next.serialized(), HashFunction.SHA256).previousHash())
        .isEqualTo(BlockHashes.linkOf(last, HashFunction.SHA256).hash());
    assertThat(BlockHeadline.of(next.serialized()).orElseThrow().lastConfiguration()).isEqualTo(3);
  }

  @Test
  void makerDoesNotContinueAfterADamagedBlockOrOneOfAnotherChannel() {
    BlockMaker other = new BlockMaker(ChannelId.of("other"), orderer, new SplittableRandom(8));

    assertThatIllegalArgumentException()
        .isThrownBy(() -> maker.after(Bytes.utf8("no block")))
        .withMessageContaining("not a block");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> maker.after(other.next(10).serialized()))
        .withMessage("the block belongs to channel other, not to mychannel");
    assertThat(maker.next(10).number()).isEqualTo(1);
  }

  @Test
  void openedMakerContinuesTheBlockInAFile(@TempDir Path folder) throws IOException {
    new CryptoGenerator(Clock.systemUTC())
        .generate(
            new GeneratorSettings(
                folder.resolve("keys"),
                List.of(),
                List.of(OrganizationPlan.of("OrdererMSP", 1)),
                KeyAlgorithm.P256,
                List.of()));
    Path orderer = folder.resolve("keys/ordererOrganizations/orderer/orderers/orderer0.orderer");
    Path last = folder.resolve("last.block");
    Files.write(last, maker.after(6, Bytes.EMPTY, 3).next(10).serialized().toArray());

    MadeBlock next = BlockMaker.open("OrdererMSP", orderer, last).next("more");

    assertThat(next.number()).isEqualTo(8);
    BlockHeadline before = BlockHeadline.of(Bytes.wrap(Files.readAllBytes(last))).orElseThrow();
    assertThat(BlockHashes.linkOf(next.serialized(), HashFunction.SHA256).previousHash())
        .isEqualTo(before.hash());
    assertThat(BlockHeadline.of(next.serialized()).orElseThrow().lastConfiguration()).isEqualTo(3);
    assertThatThrownBy(() -> BlockMaker.open("OrdererMSP", orderer, folder.resolve("no.block")))
        .isInstanceOf(CryptoConfigurationException.class)
        .hasMessageContaining("no.block: cannot be read");
    try (RandomAccessFile sparse = new RandomAccessFile(last.toFile(), "rw")) {
      sparse.setLength(3L << 30);
    }
    assertThatThrownBy(() -> BlockMaker.open("OrdererMSP", orderer, last))
        .isInstanceOf(CryptoConfigurationException.class)
        .hasMessageContaining("last.block: larger than");
  }

  private static Block fabrics(MadeBlock made) throws InvalidProtocolBufferException {
    return Block.parseFrom(made.serialized().toArray());
  }

  @Test
  void payloadSizeOutOfRangeIsRejected() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> maker.next(-1))
        .withMessageContaining("-1");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> maker.next(BlockMaker.MAX_PAYLOAD_BYTES + 1));
  }
}
