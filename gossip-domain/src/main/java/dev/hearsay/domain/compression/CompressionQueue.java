// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.compression;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.Content.Payload;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.port.BlockMessages;
import dev.hearsay.domain.port.Offload;
import dev.hearsay.domain.time.Now;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * Runs {@link BlockCompression} outside the node loop. The queue needs no size limit of its own,
 * because its callers limit their outstanding requests. Confined to the node loop.
 */
public final class CompressionQueue {
  /** A segment takes a few milliseconds to compress, so other jobs never wait long for a thread. */
  private static final int MAX_SEGMENT_BYTES = 512 << 10;

  /** How many segments of a channel's block may be compressed in parallel. */
  private static final int LANES = 4;

  /** The result of an offloaded job, to be passed to {@link #complete}. */
  public record Completed(long job, Result result) {}

  /** What a job produces. */
  public sealed interface Result {
    /** Whether a block is worth compressing. */
    record Sampled(boolean isCompressible) implements Result {}

    /** A compressed segment of a block. */
    record Segment(Bytes bytes) implements Result {}

    /** The decompressed blocks, or an empty list if any block is malformed. */
    record Decompressed(List<Payload> blocks) implements Result {}
  }

  private record CompressionLane(ChannelId channel, int index) {}

  private record DecompressionLane(ChannelId channel) {}

  private final BlockCompression format;
  private final Offload<Completed> offload;
  private final Map<Long, BiConsumer<Result, Now>> waiting = new HashMap<>();
  private final boolean isEnabled;
  private long lastJob;

  /** Creates an empty queue. Blocks from other nodes are decompressed even if it is not enabled. */
  public CompressionQueue(BlockCompression format, Offload<Completed> offload, boolean isEnabled) {
    this.format = format;
    this.offload = offload;
    this.isEnabled = isEnabled;
  }

  /** Returns the format, for jobs that already run outside the node loop. */
  public BlockCompression format() {
    return format;
  }

  /** Returns whether this node compresses the blocks that it sends. */
  public boolean isEnabled() {
    return isEnabled;
  }

  /** Compresses a data message. The result is empty if the message should be sent as it is. */
  public void compress(SignedMessage block, BiConsumer<Optional<Payload>, Now> callback) {
    submit(
        new CompressionLane(block.message().channel(), 0),
        Result.Sampled.class,
        () -> new Result.Sampled(format.isCompressible(block)),
        (sampled, now) -> {
          if (sampled.isCompressible()) {
            compressInParallel(block, callback);
          } else {
            callback.accept(Optional.empty(), now);
          }
        });
  }

  private void compressInParallel(
      SignedMessage block, BiConsumer<Optional<Payload>, Now> callback) {
    int count = Math.ceilDiv(block.envelope().payload().length(), MAX_SEGMENT_BYTES);
    Map<Integer, Bytes> segments = new TreeMap<>();
    for (int i = 0; i < count; i++) {
      int index = i;
      submit(
          new CompressionLane(block.message().channel(), index % LANES),
          Result.Segment.class,
          () -> new Result.Segment(format.compressSegment(block, index, count)),
          (segment, now) -> {
            segments.put(index, segment.bytes());
            if (segments.size() == count) {
              Bytes compressed = Bytes.concat(List.copyOf(segments.values()));
              callback.accept(BlockCompression.payloadOf(block, compressed), now);
            }
          });
    }
  }

  /** Decompresses those blocks that are compressed. The result is empty if any is malformed. */
  public void decompress(
      ChannelId channel, List<Payload> blocks, BiConsumer<List<Payload>, Now> callback) {
    submit(
        new DecompressionLane(channel),
        Result.Decompressed.class,
        () -> new Result.Decompressed(decompressAll(channel, blocks)),
        (result, now) -> callback.accept(result.blocks(), now));
  }

  private List<Payload> decompressAll(ChannelId channel, List<Payload> blocks) {
    List<Payload> result = new ArrayList<>();
    for (Payload block : blocks) {
      if (BlockCompression.isCompressed(block)) {
        format.decode(channel, block).map(BlockMessages::payloadOf).ifPresent(result::add);
      } else {
        result.add(block);
      }
    }
    return result.size() == blocks.size() ? result : List.of();
  }

  private <R extends Result> void submit(
      Object lane, Class<R> type, Supplier<R> work, BiConsumer<R, Now> callback) {
    long job = ++lastJob;
    waiting.put(job, (result, now) -> callback.accept(type.cast(result), now));
    offload.submit(lane, () -> new Completed(job, work.get()));
  }

  /** Passes the result of a job to the caller that requested it. */
  public void complete(Completed completed, Now now) {
    Objects.requireNonNull(waiting.remove(completed.job())).accept(completed.result(), now);
  }
}
