// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.compression;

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
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * Runs {@link BlockCompression} outside the node loop. The queue needs no size limit of its own,
 * because its callers limit their outstanding requests. Confined to the node loop.
 */
public final class CompressionQueue {
  /**
   * The result of an offloaded job, to be passed to {@link #complete}.
   *
   * @param blocks the resulting blocks, or an empty list if the job has no result
   */
  public record Completed(long job, List<Payload> blocks) {}

  private record JobLane(ChannelId channel, boolean compresses) {}

  private final BlockCompression format;
  private final Offload<Completed> offload;
  private final Map<Long, BiConsumer<List<Payload>, Now>> waiting = new HashMap<>();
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
        new JobLane(block.message().channel(), true),
        () -> format.compress(block).stream().toList(),
        (result, now) -> callback.accept(result.stream().findFirst(), now));
  }

  /** Decompresses those blocks that are compressed. The result is empty if any is malformed. */
  public void decompress(
      ChannelId channel, List<Payload> blocks, BiConsumer<List<Payload>, Now> callback) {
    submit(new JobLane(channel, false), () -> decompressAll(channel, blocks), callback);
  }

  private List<Payload> decompressAll(ChannelId channel, List<Payload> blocks) {
    List<Payload> result = new ArrayList<>();
    for (Payload block : blocks) {
      if (BlockCompression.isCompressed(block)) {
        format.decompress(channel, block).map(BlockMessages::payloadOf).ifPresent(result::add);
      } else {
        result.add(block);
      }
    }
    return result.size() == blocks.size() ? result : List.of();
  }

  private void submit(
      JobLane lane, Supplier<List<Payload>> work, BiConsumer<List<Payload>, Now> callback) {
    long job = ++lastJob;
    waiting.put(job, callback);
    offload.submit(lane, () -> new Completed(job, work.get()));
  }

  /** Passes the result of a job to the caller that requested it. */
  public void complete(Completed completed, Now now) {
    Objects.requireNonNull(waiting.remove(completed.job())).accept(completed.blocks(), now);
  }
}
