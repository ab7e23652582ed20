// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.compression;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.BlockEncoding;
import dev.hearsay.domain.message.Content.DataMessage;
import dev.hearsay.domain.message.Content.Payload;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.port.BlockMessages;
import dev.hearsay.domain.port.Compressor;
import dev.hearsay.domain.port.MessageCodec;
import dev.hearsay.domain.port.Randomness;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The format of a compressed block. It is a {@link Payload} that holds a compressed data message in
 * place of the block, and a header with that message's size in place of the private data.
 *
 * <p>Stateless. Compression and decompression run outside the node loop.
 */
public final class BlockCompression implements BlockEncoding {
  /** Smaller blocks have too few transactions to be worth compressing. */
  public static final int MIN_BYTES = 16 << 10;

  /** The size of the largest message that is compressed, which is Fabric's message size limit. */
  public static final int MAX_BYTES = 100 << 20;

  /**
   * Limits the memory and CPU time that a peer can tie up with each byte that it sends. Data that
   * compresses better is padded.
   */
  private static final int MAX_RATIO = 16;

  /**
   * A zero byte and "HSZ". Real private data is a protobuf message, which never starts with zero.
   */
  private static final int MAGIC = 0x0048535A;

  private static final int HEADER_BYTES = 2 * Integer.BYTES;
  private static final int SAMPLES = 4;
  private static final int MAX_SAMPLE_BYTES = 4 << 10;

  private final Compressor compressor;
  private final MessageCodec codec;

  /** Creates an instance for one algorithm and one message encoding. */
  public BlockCompression(Compressor compressor, MessageCodec codec) {
    this.compressor = compressor;
    this.codec = codec;
  }

  /** Returns a random nonce for a range request whose response may contain compressed blocks. */
  public static long newNonce(Randomness randomness) {
    return ((long) MAGIC << Integer.SIZE) | (randomness.nextLong() >>> Integer.SIZE);
  }

  /** Returns whether the nonce of a range request permits compressed blocks in the response. */
  public static boolean isPermittedBy(long nonce) {
    return nonce >>> Integer.SIZE == MAGIC;
  }

  /** Returns whether a payload claims to be compressed. */
  public static boolean isCompressed(Payload payload) {
    return declaredBytes(payload) > 0;
  }

  /** Returns the memory needed to decompress a payload, or 0 if the payload is not compressed. */
  public static int declaredBytes(Payload payload) {
    List<Bytes> headers = payload.privateData();
    if (headers.size() != 1 || headers.getFirst().length() != HEADER_BYTES) {
      return 0;
    }
    ByteBuffer header = headers.getFirst().asByteBuffer();
    return header.getInt() == MAGIC ? Math.max(0, header.getInt()) : 0;
  }

  @Override
  public int decodedBytes(Payload payload) {
    return declaredBytes(payload);
  }

  @Override
  public boolean suits(int blockBytes) {
    return blockBytes >= MIN_BYTES;
  }

  /**
   * Compresses a data message. Returns empty if the message has private data, or if it would shrink
   * by less than a quarter.
   */
  @Override
  public Optional<Payload> encode(SignedMessage message) {
    return isCompressible(message)
        ? payloadOf(message, compressor.compress(message.envelope().payload()))
        : Optional.empty();
  }

  /** Returns whether a message may be compressed, and a sample of it shrinks. */
  boolean isCompressible(SignedMessage message) {
    Bytes whole = message.envelope().payload();
    if (!(message.content() instanceof DataMessage(Payload block))
        || !block.privateData().isEmpty()
        || whole.length() < MIN_BYTES
        || whole.length() > MAX_BYTES) {
      return false;
    }
    Bytes sample = sampleOf(whole);
    return hasShrunk(sample, compressor.compress(sample));
  }

  /** Compresses one of the {@code count} equal segments of a message. */
  Bytes compressSegment(SignedMessage message, int index, int count) {
    Bytes whole = message.envelope().payload();
    long length = whole.length();
    return compressor.compress(
        whole, (int) (length * index / count), (int) (length * (index + 1) / count));
  }

  /** Adds the header to a compressed message. Returns empty if the message has barely shrunk. */
  static Optional<Payload> payloadOf(SignedMessage message, Bytes compressed) {
    Bytes whole = message.envelope().payload();
    if (!hasShrunk(whole, compressed)) {
      return Optional.empty();
    }
    Bytes header =
        Bytes.wrap(ByteBuffer.allocate(HEADER_BYTES).putInt(MAGIC).putInt(whole.length()).array());
    long number = BlockMessages.payloadOf(message).number();
    return Optional.of(new Payload(number, pad(compressed, whole.length()), List.of(header)));
  }

  private static boolean hasShrunk(Bytes original, Bytes compressed) {
    return compressed.length() <= original.length() / 4 * 3;
  }

  /** Returns evenly spaced slices, which show at little cost whether the data is incompressible. */
  private static Bytes sampleOf(Bytes data) {
    int step = data.length() / SAMPLES;
    int length = Math.min(MAX_SAMPLE_BYTES, step / 2);
    return Bytes.concat(
        IntStream.range(0, SAMPLES)
            .mapToObj(i -> data.slice(i * step + step / 4, length))
            .toList());
  }

  private static Bytes pad(Bytes compressed, int originalBytes) {
    int missing = originalBytes / MAX_RATIO - compressed.length();
    return missing > 0
        ? Bytes.concat(List.of(compressed, Bytes.wrap(new byte[missing])))
        : compressed;
  }

  /**
   * Restores a data message. The caller must have reserved the {@link #declaredBytes}.
   *
   * @return the message, or empty if its size, channel or block number is not as declared
   */
  @Override
  public Optional<SignedMessage> decode(ChannelId channel, Payload compressed) {
    int length = declaredBytes(compressed);
    if (length > MAX_BYTES || length / MAX_RATIO > compressed.block().length()) {
      return Optional.empty();
    }
    return compressor
        .decompress(compressed.block(), length)
        .flatMap(whole -> BlockMessages.decode(codec, whole, channel, compressed.number()))
        .filter(message -> BlockMessages.payloadOf(message).privateData().isEmpty());
  }
}
