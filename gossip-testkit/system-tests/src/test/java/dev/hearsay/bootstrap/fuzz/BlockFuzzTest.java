// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.fuzz;

import static dev.hearsay.bootstrap.fuzz.ChannelUnderTest.blockOf;
import static dev.hearsay.bootstrap.fuzz.ChannelUnderTest.endorsed;
import static dev.hearsay.bootstrap.fuzz.ChannelUnderTest.purge;
import static dev.hearsay.bootstrap.fuzz.ChannelUnderTest.results;
import static dev.hearsay.bootstrap.fuzz.Protobufs.concat;
import static dev.hearsay.bootstrap.fuzz.Protobufs.field;
import static dev.hearsay.bootstrap.fuzz.Protobufs.nested;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.hearsay.crypto.block.BlockHeadline;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.MessageCryptoService.BlockVerdict;
import dev.hearsay.wire.DeliverCodec;
import dev.hearsay.wire.FabricWriteSets;
import dev.hearsay.wire.Transaction;
import dev.hearsay.wire.TransactionIds;
import dev.hearsay.wire.TransactionPayloads;
import dev.hearsay.wire.ZeroCopy;
import dev.hearsay.wire.common.ChannelHeader;
import dev.hearsay.wire.common.Envelope;
import dev.hearsay.wire.common.Payload;
import dev.hearsay.wire.config.ConfigBlocks;
import dev.hearsay.wire.config.FileKind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Fuzzes blocks and their parts. Each input is tried as a block, as a transaction, as the results
 * of a transaction, as private data, and as an orderer's response.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class BlockFuzzTest {
  private final FabricWriteSets writeSets = new FabricWriteSets();
  private ChannelUnderTest channel;

  @BeforeAll
  void createChannel(@TempDir Path directory) throws IOException {
    channel = new ChannelUnderTest(directory);
  }

  Stream<byte[]> seeds() {
    Bytes block = channel.orderer().next("content").serialized();
    Bytes results = results(concat(purge(1), purge(2)));
    return Stream.of(
            block,
            blockOf(List.of(endorsed(results), endorsed(results))),
            channel.orderer().transaction(Bytes.utf8("content")),
            endorsed(results),
            results,
            concat(nested(Bytes.utf8("key"), 3, 1), nested(Bytes.utf8("other key"), 3, 1)),
            field(2, block),
            Bytes.hex("08c801"))
        .map(Bytes::toArray);
  }

  @MethodSource("seeds")
  @FuzzTest
  void inputIsRejectedOrReadAsProtobufReadsIt(byte[] input) {
    Bytes bytes = Bytes.wrap(input);
    ProtobufAllocationTest.BLOCKS.check(
        "block",
        input.length,
        () -> {
          readBlock(bytes);
          readBlock(blockOf(List.of(bytes)));
          writeSets.purges(blockOf(List.of(endorsed(bytes))));
          DeliverCodec.decode(input);
          FileKind.of(bytes);
        });
    assertThat(writeSets.without(bytes, key -> false)).isEqualTo(bytes);
    assertThat(writeSets.keyHashes(writeSets.without(bytes, key -> true)).count())
        .isIn(0L, writeSets.keyHashes(bytes).count());
    assertReadAsByGeneratedClasses(bytes);
  }

  private void readBlock(Bytes block) {
    if (channel.verify(block) instanceof BlockVerdict.Valid) {
      // the ledger relies on this
      assertThat(BlockHeadline.of(block)).isPresent();
    }
    channel.crypto().service().linkOf(block);
    channel.crypto().service().verifiableFrom(ChannelUnderTest.NAME, 1, block);
    BlockHeadline.of(block);
    ConfigBlocks.creationTime(block);
    writeSets.purges(block);
    assertThat(TransactionIds.in(block)).hasSameSizeAs(TransactionPayloads.in(block));
  }

  /** The transaction reader is more lenient than protobuf only with parts that it does not read. */
  private static void assertReadAsByGeneratedClasses(Bytes serialized) {
    Envelope envelope;
    Payload payload;
    ChannelHeader header;
    try {
      envelope = Envelope.parseFrom(serialized.toArray());
      payload = Payload.parseFrom(envelope.getPayload());
      header = ChannelHeader.parseFrom(payload.getHeader().getChannelHeader());
    } catch (InvalidProtocolBufferException malformed) {
      return;
    }
    // Protobuf for Java truncates oversized tags and lengths; Fabric and Hearsay reject them.
    boolean survivesEncoding =
        Protobufs.bytes(envelope).equals(serialized)
            && payload.toByteString().equals(envelope.getPayload())
            && header.toByteString().equals(payload.getHeader().getChannelHeader());
    Optional<Transaction> read = Transaction.read(serialized);
    if (survivesEncoding || read.isPresent()) {
      Transaction transaction = read.orElseThrow();
      assertThat(transaction.data()).isEqualTo(ZeroCopy.toBytes(payload.getData()));
      assertThat(transaction.signature()).isEqualTo(ZeroCopy.toBytes(envelope.getSignature()));
      assertThat(transaction.type()).isEqualTo(header.getType());
      assertThat(transaction.epoch()).isEqualTo(header.getEpoch());
      assertThat(transaction.id().toUtf8()).isEqualTo(header.getTxId());
      assertThat(transaction.channel().name().toUtf8()).isEqualTo(header.getChannelId());
    }
  }
}
