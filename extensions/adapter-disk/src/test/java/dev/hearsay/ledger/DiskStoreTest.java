// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.fixtures.process.ChildProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class DiskStoreTest {
  private static final List<String> FILES = List.of("blocks", "blocks.index", "position");
  private static final int SLOT_BYTES = 4096;

  @TempDir private Path root;
  private int copies;

  private Path directory() {
    return root.resolve("store");
  }

  private static Bytes block(long number) {
    return Bytes.utf8("block %s;".formatted(number).repeat(10));
  }

  private static void append(DiskStore store, int count) {
    for (int i = 0; i < count; i++) {
      store.append(store.height(), block(store.height()));
    }
  }

  private static void assertHasBlocksBelow(DiskStore store, long height) {
    assertThat(store.height()).isGreaterThanOrEqualTo(height);
    for (long number = 1; number < height; number++) {
      assertThat(store.read(number)).contains(block(number));
    }
  }

  /** Returns a copy of a store's files, as a killed process would leave them. */
  private Path copyOf(Path store) throws IOException {
    Path copy = Files.createDirectory(root.resolve("copy-" + copies++));
    for (String name : FILES) {
      Files.copy(store.resolve(name), copy.resolve(name));
    }
    return copy;
  }

  // ---- Crashes

  @Test
  void incompleteLastBlockIsDroppedWhereverItEnds() throws IOException {
    Path crashed;
    int forcedBytes;
    try (DiskStore store = DiskStore.open(directory())) {
      append(store, 2);
      store.force();
      forcedBytes = (int) Files.size(directory().resolve("blocks"));
      append(store, 1);
      crashed = copyOf(directory());
    }
    byte[] log = Files.readAllBytes(crashed.resolve("blocks"));

    for (int cut = forcedBytes; cut < log.length; cut += 7) {
      for (int lengthWithZeros : new int[] {cut, log.length}) {
        Path copy = copyOf(crashed);
        Files.write(
            copy.resolve("blocks"), Arrays.copyOf(Arrays.copyOf(log, cut), lengthWithZeros));

        try (DiskStore store = DiskStore.open(copy)) {
          assertThat(store.height()).isEqualTo(3);
          append(store, 1);
          assertHasBlocksBelow(store, 4);
        }
      }
    }
  }

  /**
   * Saves a position, and returns the position after a power failure that destroys the slot that is
   * being written.
   */
  private long positionAfterTornWrite(DiskStore store, long number) throws IOException {
    byte[] before = Files.readAllBytes(directory().resolve("position"));
    store.savePosition(number);
    Path copy = copyOf(directory());
    byte[] after = Files.readAllBytes(copy.resolve("position"));
    int slot = Arrays.mismatch(before, after) / SLOT_BYTES * SLOT_BYTES;
    Arrays.fill(after, slot, slot + SLOT_BYTES, (byte) 0x55);
    Files.write(copy.resolve("position"), after);
    try (DiskStore recovered = DiskStore.open(copy)) {
      return recovered.position();
    }
  }

  @Test
  void tornWriteLeavesTheLastForcedPosition() throws IOException {
    long forced = 1;
    for (int run = 0; run < 3; run++) {
      try (DiskStore store = DiskStore.open(directory())) {
        for (int round = 0; round <= run; round++) {
          assertThat(positionAfterTornWrite(store, forced + 1)).isEqualTo(forced);
          assertThat(positionAfterTornWrite(store, forced + 2)).isEqualTo(forced);
          store.force();
          forced += 2;
        }
      }
    }
  }

  @Test
  void positionIsForcedBeforeAGapButNotWithEveryBlock() throws IOException {
    try (DiskStore store = DiskStore.open(directory())) {
      store.savePosition(2);
      append(store, 2);
      store.force();
      assertThat(positionAfterTornWrite(store, 10)).isEqualTo(1);

      store.append(10, block(10));

      assertThat(positionAfterTornWrite(store, 11)).isEqualTo(10);
    }
  }

  @Test
  void positionMayDecreaseAndIsUnsigned() {
    for (long position : new long[] {-2, 7, 3}) {
      try (DiskStore store = DiskStore.open(directory())) {
        store.savePosition(position);
      }
      try (DiskStore store = DiskStore.open(directory())) {
        assertThat(store.position()).isEqualTo(position);
      }
    }
  }

  /** A store that opens without reading its blocks cannot notice the damage yet. */
  @Test
  void cleanlyClosedStoreOpensWithoutReadingEarlierBlocksAndNeverCutsThemOff() throws IOException {
    try (DiskStore store = DiskStore.open(directory())) {
      append(store, 10);
    }
    Path file = directory().resolve("blocks");
    byte[] damaged = Files.readAllBytes(file);
    damaged[40] ^= 1;
    Files.write(file, damaged);

    try (DiskStore store = DiskStore.open(directory())) {
      assertThat(store.read(10)).contains(block(10));
      assertThatThrownBy(() -> store.read(1)).hasMessageContaining("damaged");
    }

    assertThatThrownBy(() -> DiskStore.open(directory())).hasMessageContaining("damaged");
    assertThat(file).hasBinaryContent(damaged);
  }

  // ---- Other processes

  /** Appends blocks until the process is killed. */
  static final class Writer {
    private Writer() {}

    static void main(String[] directory) {
      try (DiskStore store = DiskStore.open(Path.of(directory[0]))) {
        for (int number = 1; number < 1_000_000; number++) {
          append(store, 1);
          store.force();
          store.savePosition(store.height());
          IO.println("forced " + number + ".");
        }
      }
    }
  }

  @Test
  void secondProcessIsRefusedUntilTheFirstIsKilledAndFindsAllItsBlocks() {
    try (ChildProcess writer = ChildProcess.jvm(Writer.class).arguments(directory().toString())) {
      writer.start().awaitOutput("forced 20.");

      assertThatThrownBy(() -> DiskStore.open(directory()))
          .isInstanceOf(UncheckedIOException.class)
          .hasMessageContaining("another process has it open");

      writer.kill();
      long forced = writer.output().lines().filter(line -> line.startsWith("forced ")).count();
      try (DiskStore store = DiskStore.open(directory())) {
        assertHasBlocksBelow(store, forced + 1);
        assertThat(store.position()).isBetween(forced + 1, store.height());
      }
    }
  }

  /** Appends blocks until the disk is full, keeps using the store, and prints its height. */
  static final class Filler {
    private Filler() {}

    static void main(String[] directory) {
      try (DiskStore store = DiskStore.open(Path.of(directory[0]))) {
        append(store, 5);
        store.force();
        assertThatThrownBy(() -> store.append(6, Bytes.wrap(new byte[1 << 20])))
            .isInstanceOf(UncheckedIOException.class);
        assertThatThrownBy(() -> append(store, 10_000)).isInstanceOf(UncheckedIOException.class);
        store.savePosition(store.height());
        store.force();
        IO.println(store.height());
      }
    }
  }

  @Test
  @EnabledOnOs(
      value = {OS.LINUX, OS.MAC},
      disabledReason = "a shell's limit on file sizes stands in for the full disk")
  void fullDiskLosesNeitherBlocksNorThePosition() {
    String output =
        ChildProcess.of("sh", "-c", "ulimit -f 64 && exec \"$@\"", "sh")
            .arguments(ChildProcess.jvm(Filler.class, "-XX:-UsePerfData").command())
            .arguments(directory().toString())
            .separateErrors()
            .run()
            .expectSuccess();
    long height = Long.parseLong(output.lines().toList().getLast());

    try (DiskStore store = DiskStore.open(directory())) {
      assertThat(store.height()).isEqualTo(height).isGreaterThan(6);
      assertThat(store.position()).isEqualTo(height);
      append(store, 1);
      assertHasBlocksBelow(store, height + 1);
    }
  }

  @Test
  @EnabledOnOs({OS.LINUX, OS.MAC})
  void otherUsersHaveNoAccessToTheDirectoryOrToRestoredFiles() throws IOException {
    DiskStore.open(directory()).close();
    for (String name : FILES) {
      Files.setPosixFilePermissions(
          directory().resolve(name), PosixFilePermissions.fromString("rw-r--r--"));
    }

    DiskStore.open(directory()).close();

    for (String name : List.of(".", "blocks", "blocks.index", "position")) {
      var permissions = Files.getPosixFilePermissions(directory().resolve(name));
      assertThat(PosixFilePermissions.toString(permissions)).as(name).endsWith("---");
    }
  }

  // ---- Callers

  @Test
  void interruptedThreadCanUseTheStore() {
    try (DiskStore store = DiskStore.open(directory())) {
      Thread.currentThread().interrupt();
      append(store, 1);
      store.savePosition(2);
      store.force();
      assertHasBlocksBelow(store, 2);
    } finally {
      assertThat(Thread.interrupted()).isTrue();
    }
  }

  @Test
  void otherThreadsReadWhileBlocksAreAppended() {
    try (DiskStore store = DiskStore.open(directory())) {
      append(store, 1);
      CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> append(store, 3_000));

      while (!writer.isDone()) {
        long last = store.height() - 1;
        assertThat(store.read(last)).contains(block(last));
      }
      writer.join();
    }
  }

  @Test
  void blockMayHaveAnyContentAndIsNotCopiedWhenAppended() {
    ThreadMXBean memory = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    Bytes large = Bytes.wrap(new byte[8 << 20]);
    try (DiskStore store = DiskStore.open(directory())) {
      store.append(1, Bytes.EMPTY);
      long before = memory.getCurrentThreadAllocatedBytes();
      store.append(2, large);
      assertThat(memory.getCurrentThreadAllocatedBytes() - before).isLessThan(1 << 20);
    }

    try (DiskStore store = DiskStore.open(directory())) {
      assertThat(store.read(1)).contains(Bytes.EMPTY);
      assertThat(store.read(2)).contains(large);
    }
  }

  @Test
  void closedStoreDoesNotReportItsBlocksAsMissing() {
    DiskStore store = DiskStore.open(directory());
    append(store, 1);
    store.close();
    store.close();

    assertThatIllegalStateException().isThrownBy(() -> store.read(1));
    assertThatIllegalStateException().isThrownBy(() -> store.savePosition(2));
  }

  @Test
  void failedOpenReleasesTheDirectory() throws IOException {
    Path obstacle = Files.createDirectories(directory().resolve("position"));
    assertThatThrownBy(() -> DiskStore.open(directory())).hasMessageContaining("cannot open store");

    Files.delete(obstacle);

    DiskStore.open(directory()).close();
  }
}
