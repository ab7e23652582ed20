// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.block;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.hearsay.crypto.fixture.TestOrg;
import dev.hearsay.crypto.msp.Role;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.MessageCryptoService.BlockLink;
import dev.hearsay.wire.BlockHashes;
import dev.hearsay.wire.HashFunction;
import java.util.SplittableRandom;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockMetadataIndex;
import org.hyperledger.fabric.protos.common.Metadata;
import org.hyperledger.fabric.protos.common.OrdererBlockMetadata;
import org.junit.jupiter.api.Test;

final class BlockHeadlineTest {

  private static final ChannelId CHANNEL = ChannelId.of("mychannel");

  private final BlockMaker maker =
      new BlockMaker(
          CHANNEL,
          new TestOrg("OrdererMSP").signer("orderer0", Role.ORDERER),
          new SplittableRandom(7));

  private static BlockHeadline headline(MadeBlock block) {
    return BlockHeadline.of(block.serialized()).orElseThrow();
  }

  private static Block fabrics(MadeBlock block) throws InvalidProtocolBufferException {
    return Block.parseFrom(block.serialized().toArray());
  }

  @Test
  void headlineDescribesTheBlock() {
    BlockHeadline first = headline(maker.next(10));
    BlockHeadline second = headline(maker.next(10));

    assertThat(first.channel()).isEqualTo(CHANNEL);
    assertThat(first.number()).isEqualTo(1);
    assertThat(first.transactions()).isEqualTo(1);
    assertThat(first.signatures()).isEqualTo(1);
    assertThat(first.lastConfiguration()).isZero();
    assertThat(second.hash()).isNotEqualTo(first.hash());
  }

  @Test
  void nextBlockContainsTheHashOfThePreviousOne() throws InvalidProtocolBufferException {
    BlockHeadline last = headline(maker.after(41, Bytes.utf8("before"), 7).next(10));

    Block next = fabrics(maker.after(last.number(), last.hash(), 7).next(10));

    assertThat(last.number()).isEqualTo(42);
    assertThat(next.getHeader().getNumber()).isEqualTo(43);
    assertThat(next.getHeader().getPreviousHash().toByteArray()).isEqualTo(last.hash().toArray());
    assertThat(lastConfiguration(next)).isEqualTo(7);
  }

  @Test
  void configurationBlockIsTheLastConfigurationFromThenOn() throws InvalidProtocolBufferException {
    Bytes transaction = Bytes.utf8("anything");

    assertThat(lastConfiguration(fabrics(maker.next(10)))).isZero();
    assertThat(lastConfiguration(fabrics(maker.configuring(transaction)))).isEqualTo(2);
    assertThat(lastConfiguration(fabrics(maker.next(10)))).isEqualTo(2);
  }

  private static long lastConfiguration(Block block) throws InvalidProtocolBufferException {
    Metadata signatures =
        Metadata.parseFrom(block.getMetadata().getMetadata(BlockMetadataIndex.SIGNATURES_VALUE));
    return OrdererBlockMetadata.parseFrom(signatures.getValue()).getLastConfig().getIndex();
  }

  @Test
  void signedValueInAnotherFormatIsIgnored() throws InvalidProtocolBufferException {
    Block block = fabrics(maker.next(10));
    Metadata other = Metadata.newBuilder().setValue(ByteString.copyFromUtf8("something")).build();
    Block.Builder changed = block.toBuilder();
    changed.getMetadataBuilder().setMetadata(0, other.toByteString());

    assertThat(BlockHeadline.of(Bytes.wrap(changed.build().toByteArray())))
        .hasValueSatisfying(headline -> assertThat(headline.lastConfiguration()).isZero());
  }

  @Test
  void hashCanBeThatOfAnotherHashFunction() throws InvalidProtocolBufferException {
    MadeBlock block = maker.next(10);
    Block.Builder changed = fabrics(block).toBuilder();
    changed.getHeaderBuilder().setDataHash(ByteString.copyFromUtf8("another hash"));
    Bytes other = Bytes.wrap(changed.build().toByteArray());
    BlockLink link = new BlockLink(Bytes.utf8("hash"), Bytes.EMPTY);

    assertThat(BlockHeadline.of(other)).isEmpty();
    assertThat(BlockHeadline.of(other, link))
        .contains(new BlockHeadline(CHANNEL, 1, link.hash(), 1, 1, 0));
    assertThat(BlockHeadline.of(Bytes.utf8("Dear diary"), link)).isEmpty();
    BlockLink computed = BlockHashes.linkOf(block.serialized(), HashFunction.SHA256);
    assertThat(BlockHeadline.of(block.serialized(), computed)).contains(headline(block));
  }

  @Test
  void malformedBlockHasNoHeadline() throws InvalidProtocolBufferException {
    MadeBlock block = maker.next(10);
    Bytes cut = block.serialized().slice(0, block.serialized().length() - 1);
    Block bent = fabrics(block).toBuilder().clearData().build();

    assertThat(BlockHeadline.of(cut)).isEmpty();
    assertThat(BlockHeadline.of(Bytes.wrap(bent.toByteArray()))).isEmpty();
    assertThat(BlockHeadline.of(Bytes.EMPTY)).isEmpty();
    assertThat(BlockHeadline.of(Bytes.utf8("Dear diary"))).isEmpty();
  }
}
