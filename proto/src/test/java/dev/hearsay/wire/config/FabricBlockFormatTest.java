// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.wire.config;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.port.BlockFormat;
import dev.hearsay.testkit.contracts.BlockFormatContract;
import dev.hearsay.wire.SignedEnvelopes;
import dev.hearsay.wire.Transaction;
import dev.hearsay.wire.common.Block;
import dev.hearsay.wire.common.BlockData;
import dev.hearsay.wire.common.BlockHeader;
import dev.hearsay.wire.common.BlockMetadata;
import dev.hearsay.wire.common.ChannelHeader;
import dev.hearsay.wire.common.Config;
import dev.hearsay.wire.common.ConfigEnvelope;
import dev.hearsay.wire.common.ConfigGroup;
import dev.hearsay.wire.common.ConfigSignature;
import dev.hearsay.wire.common.ConfigUpdate;
import dev.hearsay.wire.common.ConfigUpdateEnvelope;
import dev.hearsay.wire.common.Envelope;
import dev.hearsay.wire.common.LastConfig;
import dev.hearsay.wire.common.Metadata;
import dev.hearsay.wire.common.MetadataSignature;
import dev.hearsay.wire.common.OrdererBlockMetadata;
import dev.hearsay.wire.common.Payload;
import java.util.Collections;
import org.junit.jupiter.api.Test;

/** The contract, on a genesis block from Fabric's configtxgen. */
final class FabricBlockFormatTest extends BlockFormatContract {

  private static final int ENDORSER_TRANSACTION = 3;
  private static final PeerIdentity ADMINISTRATOR = new PeerIdentity(Bytes.utf8("administrator"));
  private static final ByteString SIGNER =
      SignedEnvelopes.signatureHeader(ADMINISTRATOR, Bytes.utf8("nonce"));

  private final Bytes genesis = FabricGenesisBlock.asWritten();
  private final ChannelId channel = ConfigBlocks.read(genesis).orElseThrow().channel();

  @Override
  protected BlockFormat format() {
    return new FabricBlockFormat();
  }

  @Test
  void numberIsReadFromABlockWithoutTransactions() {
    Block header = Block.newBuilder().setHeader(BlockHeader.newBuilder().setNumber(600)).build();
    BlockFormat headers = format();

    assertThat(headers.numberOf(Bytes.wrap(header.toByteArray()))).contains(600L);
    assertThat(headers.numberOf(Bytes.EMPTY)).isEmpty();
    assertThat(headers.numberOf(Bytes.utf8("no block"))).isEmpty();
  }

  @Override
  protected Chain chain() {
    FabricConfigTransaction first = FabricConfigTransaction.require(genesis);
    Config before = first.content().getConfig();
    ConfigGroup application = before.getChannelGroup().getGroupsOrThrow("Application");
    String removed = Collections.max(application.getGroupsMap().keySet());
    ConfigGroup smaller =
        application.toBuilder()
            .removeGroups(removed)
            .setVersion(application.getVersion() + 1)
            .build();
    ConfigGroup root =
        before.getChannelGroup().toBuilder().putGroups("Application", smaller).build();
    ConfigEnvelope after =
        ConfigEnvelope.newBuilder()
            .setConfig(
                Config.newBuilder().setSequence(before.getSequence() + 1).setChannelGroup(root))
            .setLastUpdate(update(before.getChannelGroup(), root))
            .build();
    return new Chain(
        channel,
        genesis,
        block(UPDATE_NUMBER, transaction(Transaction.CONFIG, after)),
        new OrgId(first.mspId("/Channel/Application/" + removed)),
        ADMINISTRATOR,
        block(ORDINARY_NUMBER, transaction(ENDORSER_TRANSACTION, Payload.getDefaultInstance())));
  }

  private Envelope update(ConfigGroup read, ConfigGroup written) {
    ConfigUpdate update =
        ConfigUpdate.newBuilder()
            .setChannelId(channel.name().toUtf8())
            .setReadSet(read)
            .setWriteSet(written)
            .build();
    return transaction(
        Transaction.CONFIG_UPDATE,
        ConfigUpdateEnvelope.newBuilder()
            .setConfigUpdate(update.toByteString())
            .addSignatures(ConfigSignature.newBuilder().setSignatureHeader(SIGNER))
            .build());
  }

  private Envelope transaction(int type, MessageLite data) {
    ChannelHeader header =
        ChannelHeader.newBuilder().setType(type).setChannelId(channel.name().toUtf8()).build();
    return SignedEnvelopes.create(
        header, SIGNER, data.toByteString(), signed -> Bytes.utf8("signature"));
  }

  private static Bytes block(long number, Envelope transaction) {
    OrdererBlockMetadata signed =
        OrdererBlockMetadata.newBuilder()
            .setLastConfig(LastConfig.newBuilder().setIndex(UPDATE_NUMBER))
            .build();
    Metadata signatures =
        Metadata.newBuilder()
            .setValue(signed.toByteString())
            .addSignatures(MetadataSignature.newBuilder().setSignatureHeader(SIGNER))
            .build();
    return Bytes.wrap(
        Block.newBuilder()
            .setHeader(BlockHeader.newBuilder().setNumber(number))
            .setData(BlockData.newBuilder().addData(transaction.toByteString()))
            .setMetadata(BlockMetadata.newBuilder().addMetadata(signatures.toByteString()))
            .build()
            .toByteArray());
  }
}
