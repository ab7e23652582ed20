// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.base;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.compression.BlockCompression;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.Content.Payload;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.port.BlockMessages;
import dev.hearsay.domain.port.Compressor;
import dev.hearsay.wire.ProtobufCodec;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The format of compressed blocks, with the real algorithm and the real encoding. */
class BlockCompressionTest {
  private static final ChannelId CHANNEL = ChannelId.of("trade");
  private static final Bytes REPETITIVE = Bytes.utf8("certificate ".repeat(100_000));

  private final ProtobufCodec codec = new ProtobufCodec();
  private final CountingDeflate deflate = new CountingDeflate();
  private final BlockCompression format = new BlockCompression(deflate, codec);
  private final SignedMessage original = message(REPETITIVE);
  private final Payload compressed =
      new BlockCompression(new Deflate(), codec).encode(original).orElseThrow();

  @Test
  void originalMessageIsRestored() {
    assertThat(format.decode(CHANNEL, compressed)).contains(original);
  }

  @Test
  void headerIsAMagicNumberAndTheSize() {
    assertThat(compressed.privateData())
        .containsExactly(
            Bytes.hex("0048535a" + HexFormat.of().toHexDigits(original.envelope().weight())));
  }

  @Test
  void declaredSizeCountsTowardMemoryBudgets() {
    SignedMessage sent = BlockMessages.encode(codec, CHANNEL, compressed);

    assertThat(format.weightOf(sent)).isEqualTo(sent.weight() + original.weight());
  }

  @Test
  void incompressibleBlockIsDetectedFromASample() {
    byte[] random = new byte[2_000_000];
    new Random(1).nextBytes(random);

    assertThat(format.encode(message(Bytes.wrap(random)))).isEmpty();
    assertThat(deflate.bytes).isEqualTo(16 << 10);
  }

  @Test
  void privateDataIsNeverCompressed() {
    assertThat(format.encode(message(REPETITIVE, Bytes.utf8("secret")))).isEmpty();
    assertThat(deflate.bytes).isZero();
  }

  @Test
  void excessiveRatioIsRejectedBeforeDecompressing() {
    Bytes tooShort = compressed.block().slice(0, compressed.block().length() - 1);

    assertThat(format.decode(CHANNEL, new Payload(1, tooShort, compressed.privateData())))
        .isEmpty();
    assertThat(deflate.bytes).isZero();
  }

  @Test
  void blockWithAnotherNumberOrChannelIsRejected() {
    assertThat(format.decode(CHANNEL, new Payload(2, compressed.block(), compressed.privateData())))
        .isEmpty();
    assertThat(format.decode(ChannelId.of("other"), compressed)).isEmpty();
  }

  private SignedMessage message(Bytes block, Bytes... privateData) {
    return BlockMessages.encode(codec, CHANNEL, new Payload(1, block, List.of(privateData)));
  }

  /** Counts the uncompressed bytes that it is asked to process. */
  private static final class CountingDeflate implements Compressor {
    private long bytes;

    @Override
    public Bytes compress(Bytes data, int from, int to) {
      bytes += to - from;
      return new Deflate().compress(data, from, to);
    }

    @Override
    public Optional<Bytes> decompress(Bytes data, int length) {
      bytes += length;
      return new Deflate().decompress(data, length);
    }
  }
}
