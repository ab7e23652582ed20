// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.hearsay.application.base.Deflate;
import dev.hearsay.domain.compression.BlockCompression;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.Content.Payload;
import dev.hearsay.domain.port.BlockMessages;
import dev.hearsay.wire.ProtobufCodec;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/** Fuzzes compressed blocks. An input is the declared size, followed by the compressed data. */
class CompressedBlockFuzzTest {
  private static final ChannelId CHANNEL = ChannelId.of("trade");
  private static final ProtobufCodec CODEC = new ProtobufCodec();
  private static final BlockCompression FORMAT = new BlockCompression(new Deflate(), CODEC);
  private static final int MAX_RATIO = 16;

  static Stream<byte[]> seeds() {
    Payload block = new Payload(1, Bytes.utf8("certificate ".repeat(1_500)), List.of());
    Payload valid = FORMAT.encode(BlockMessages.encode(CODEC, CHANNEL, block)).orElseThrow();
    return Stream.of(
            valid.privateData().getFirst().slice(4, 4),
            Bytes.hex("06000000"),
            Bytes.hex("ffffffff"))
        .map(size -> Bytes.concat(List.of(size, valid.block())).toArray());
  }

  @MethodSource("seeds")
  @FuzzTest
  void inputIsRejectedOrHasTheDeclaredSize(byte[] input) {
    int split = Math.min(Integer.BYTES, input.length);
    Bytes header = Bytes.concat(List.of(Bytes.utf8("\0HSZ"), Bytes.wrap(input, 0, split)));
    Payload block = new Payload(1, Bytes.wrap(input, split, input.length - split), List.of(header));

    ProtobufAllocationTest.MESSAGES.check(
        "compressed block", (long) MAX_RATIO * input.length, () -> FORMAT.decode(CHANNEL, block));
    assertThat(FORMAT.decode(CHANNEL, block).stream())
        .allMatch(message -> message.envelope().weight() == BlockCompression.declaredBytes(block));
  }
}
