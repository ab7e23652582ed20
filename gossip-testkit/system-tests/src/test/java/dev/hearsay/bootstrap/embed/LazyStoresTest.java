// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.embed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.Content.PrivatePayload;
import dev.hearsay.domain.port.TransientStore.Lifetime;
import dev.hearsay.domain.port.TransientStore.Outcome;
import dev.hearsay.fixtures.process.ChildProcess;
import dev.hearsay.fixtures.process.CommandResult;
import dev.hearsay.wire.FabricWriteSets;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The private data stores of a node with many channels. */
@Timeout(300)
class LazyStoresTest {
  private static final int BUDGET = 4 << 20;
  private static final List<ChannelId> CHANNELS =
      IntStream.range(0, 16).mapToObj(number -> ChannelId.of("channel" + number)).toList();
  private static final ChannelId FIRST = CHANNELS.getFirst();

  @TempDir private Path directory;

  private static LazyStores stores(Function<ChannelId, Optional<Path>> file) {
    return new LazyStores(CHANNELS.stream().collect(Collectors.toMap(id -> id, file)), BUDGET);
  }

  private static Outcome put(LazyStores stores, ChannelId channel, String txId, int bytes) {
    PrivatePayload data =
        new PrivatePayload("secrets", "code", txId, Bytes.wrap(new byte[bytes]), 5, Bytes.EMPTY);
    return stores.put(channel, data, new Lifetime(1_000, 0), new FabricWriteSets());
  }

  @Test
  void oneChannelMayUseAllOfTheMemoryButAllChannelsNoMore() {
    try (LazyStores stores = stores(_ -> Optional.empty())) {
      assertThat(put(stores, FIRST, "tx1", BUDGET * 3 / 4)).isInstanceOf(Outcome.Kept.class);
      assertThat(put(stores, CHANNELS.getLast(), "tx2", BUDGET / 2))
          .isInstanceOf(Outcome.Refused.class);
    }
  }

  @Test
  void channelWithoutDataNeedsNeitherAFileNorItsBlocks() {
    try (LazyStores stores = stores(channel -> Optional.of(directory.resolve(channel + ".mv")))) {
      put(stores, FIRST, "tx1", 10);

      assertThat(CHANNELS).filteredOn(id -> stores.needsBlocksBelow(id, 5)).containsExactly(FIRST);
      assertThat(directory.toFile().list()).hasSize(1);
    }
  }

  @Test
  void channelsShareAFileAndWithholdDataThatTheirIgnoredBlocksMayHavePurged() {
    ChannelId ahead = CHANNELS.getLast();
    try (LazyStores stores = stores(_ -> Optional.of(directory.resolve("shared.mv")))) {
      stores.needsBlocksBelow(ahead, 6);
      put(stores, FIRST, "tx1", 10);
      put(stores, ahead, "tx1", 10);

      assertThat(stores.find(FIRST, "tx1", "code", "secrets")).hasSize(1);
      assertThat(stores.find(ahead, "tx1", "code", "secrets")).isEmpty();
    }
  }

  @Test
  @Tag("slow")
  @EnabledOnOs(OS.LINUX)
  void committedValueThatExceedsAFilesShareIsNotReadForLaterBlocks() {
    CommandResult result = ChildProcess.jvm(Committing.class).arguments(directory.toString()).run();

    assertThat(Long.parseLong(result.out().strip())).isLessThan(10L * BUDGET);
  }

  /** Prints how many bytes the process reads for 100 blocks that follow a large value's block. */
  static final class Committing {
    private Committing() {}

    public static void main(String[] arguments) throws IOException {
      try (LazyStores stores = stores(id -> Optional.of(Path.of(arguments[0], id + ".mv")))) {
        put(stores, FIRST, "large", 2 * BUDGET);
        stores.committed(FIRST, 5, List.of("large"));
        long before = bytesRead();
        for (long block = 6; block < 106; block++) {
          stores.committed(FIRST, block, List.of("tx" + block));
        }
        System.out.println(bytesRead() - before);
      }
    }

    private static long bytesRead() throws IOException {
      String line = Files.readAllLines(Path.of("/proc/self/io")).getFirst();
      return Long.parseLong(line.substring("rchar: ".length()));
    }
  }

  @Test
  @Tag("slow")
  void filesOfAllChannelsStayWithinTheBudget() {
    CommandResult result =
        ChildProcess.jvm(Filling.class, "-XX:+UseSerialGC", "-XX:MarkSweepAlwaysCompactCount=1")
            .arguments(directory.toString())
            .run();

    assertThat(result.out().lines().map(Long::parseLong))
        .hasSize(3)
        .allSatisfy(growth -> assertThat(growth).isLessThan(BUDGET));
  }

  /** Prints the heap's growth after one large value, after many values, and after a large block. */
  static final class Filling {
    private Filling() {}

    public static void main(String[] arguments) {
      List<String> txIds = IntStream.range(0, 10_000).mapToObj("%064d"::formatted).toList();
      try (LazyStores stores = stores(id -> Optional.of(Path.of(arguments[0], id + ".mv")))) {
        put(stores, FIRST, "loads the classes", 10);
        long before = usedBytes();
        List<Consumer<ChannelId>> steps =
            List.of(
                id -> put(stores, id, "a", 1 << 20),
                id -> IntStream.range(0, 10).forEach(i -> put(stores, id, "tx" + i, 100_000)),
                id -> stores.committed(id, 5, txIds));
        for (Consumer<ChannelId> step : steps) {
          CHANNELS.forEach(step);
          // A store trims its memory after a call, and before the next one.
          CHANNELS.forEach(id -> stores.txIdAt(id, 1, 0));
          System.out.println(usedBytes() - before);
        }
      }
    }

    private static long usedBytes() {
      MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
      memory.gc();
      return memory.getHeapMemoryUsage().getUsed();
    }
  }
}
