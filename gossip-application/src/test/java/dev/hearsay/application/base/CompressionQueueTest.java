// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.application.base;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.compression.BlockCompression;
import dev.hearsay.domain.compression.CompressionQueue;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.Content.Payload;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.port.BlockMessages;
import dev.hearsay.domain.time.Now;
import dev.hearsay.wire.ProtobufCodec;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compression in parallel segments, with the real algorithm and the real encoding. */
class CompressionQueueTest {
  private static final ChannelId CHANNEL = ChannelId.of("trade");

  private final Random random = new Random(1);
  private final ProtobufCodec codec = new ProtobufCodec();
  private final BlockCompression format = new BlockCompression(new Deflate(), codec);
  private final Deque<Supplier<? extends CompressionQueue.Completed>> jobs = new ArrayDeque<>();
  private final List<Object> lanes = new ArrayList<>();
  private final CompressionQueue queue =
      new CompressionQueue(
          format,
          (lane, job) -> {
            lanes.add(lane);
            jobs.add(job);
          },
          /* isEnabled= */ true);

  @Test
  void segmentsThatFinishInReverseOrderFormTheBlock() {
    SignedMessage block = transactions(500);

    assertThat(format.decode(CHANNEL, compress(block).orElseThrow())).contains(block);
  }

  @Test
  void largeBlockUsesFourLanes() {
    assertThat(compress(transactions(1_000))).isPresent();
    assertThat(Set.copyOf(lanes)).hasSize(4);
  }

  @Test
  void segmentsAddLessThanOnePercent() {
    SignedMessage block = transactions(500);
    int inOnePiece = format.encode(block).orElseThrow().block().length();

    assertThat(compress(block).orElseThrow().block().length()).isLessThan(inOnePiece * 101 / 100);
  }

  @Test
  void incompressibleBlockIsOnlySampled() {
    assertThat(compress(message(randomBytes(2_000_000)))).isEmpty();
    assertThat(lanes).hasSize(1);
  }

  /** Always runs the newest job first. */
  private Optional<Payload> compress(SignedMessage block) {
    List<Optional<Payload>> results = new ArrayList<>();
    queue.compress(block, (result, now) -> results.add(result));
    while (!jobs.isEmpty()) {
      queue.complete(jobs.removeLast().get(), new Now(0, Instant.EPOCH));
    }
    assertThat(results).hasSize(1);
    return results.getFirst();
  }

  private SignedMessage transactions(int count) {
    Bytes certificates = randomBytes(3_500);
    return message(
        Bytes.concat(
            Stream.generate(() -> Bytes.concat(List.of(certificates, randomBytes(500))))
                .limit(count)
                .toList()));
  }

  private Bytes randomBytes(int length) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    return Bytes.wrap(bytes);
  }

  private SignedMessage message(Bytes block) {
    return BlockMessages.encode(codec, CHANNEL, new Payload(1, block, List.of()));
  }
}
