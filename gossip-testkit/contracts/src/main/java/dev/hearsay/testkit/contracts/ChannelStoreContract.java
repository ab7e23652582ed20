// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import static java.nio.file.attribute.PosixFilePermission.OTHERS_READ;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.ChannelStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;

/** Contract tests for {@link ChannelStore}: blocks and the position survive a restart. */
@ExtendWith(FailFast.class)
public abstract class ChannelStoreContract {
  private @Nullable AutoCloseable running;

  /**
   * Opens this test's store. The store is empty on the first call. Each later call stands for a
   * restart, and returns a store with everything that was durable.
   */
  protected abstract ChannelStore open();

  /**
   * Returns the directory that has all of the store's files, which enables the tests of files. The
   * store must then be {@link AutoCloseable}, and the contract closes it before each restart.
   */
  protected Optional<Path> directory() {
    return Optional.empty();
  }

  private ChannelStore restart() throws Exception {
    closeStore();
    ChannelStore store = open();
    running = directory().isPresent() ? (AutoCloseable) store : null;
    return store;
  }

  @AfterEach
  void closeStore() throws Exception {
    if (running != null) {
      running.close();
      running = null;
    }
  }

  /** Returns the content of the store's files, or skips the test if the store has none. */
  private Map<Path, byte[]> files() throws IOException {
    Map<Path, byte[]> contents = new HashMap<>();
    try (Stream<Path> files = Files.walk(directory().orElseGet(Assumptions::abort))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        contents.put(file, Files.readAllBytes(file));
      }
    }
    return contents;
  }

  private static Bytes block(long number) {
    return Bytes.utf8("block ".repeat(50) + number);
  }

  private ChannelStore storeWith(long... numbers) throws Exception {
    ChannelStore store = restart();
    LongStream.of(numbers).forEach(number -> store.append(number, block(number)));
    store.force();
    return store;
  }

  @Test
  void emptyStoreStartsAtBlockOne() throws Exception {
    ChannelStore store = restart();

    assertThat(store.height()).as("height()").isEqualTo(1);
    assertThat(store.position()).as("position()").isEqualTo(1);
    assertThat(store.read(0)).as("read(0)").isEmpty();
    assertThat(store.read(1)).as("read(1)").isEmpty();
  }

  @Test
  void blocksSurviveARestart() throws Exception {
    var _ = storeWith(1, 2, 3);

    ChannelStore store = restart();

    assertThat(store.height()).as("height()").isEqualTo(4);
    assertThat(store.read(1)).as("read(1)").contains(block(1));
    assertThat(store.read(3)).as("read(3)").contains(block(3));
    assertThat(store.read(4)).as("read(4)").isEmpty();
  }

  @Test
  void heightIncludesBlocksThatAreNotDurableYet() throws Exception {
    ChannelStore store = restart();

    store.append(1, block(1));

    assertThat(store.height()).as("height()").isEqualTo(2);
  }

  @Test
  void gapKeepsTheEarlierBlocks() throws Exception {
    long late = 1L << 40;
    var _ = storeWith(1, late);

    ChannelStore store = restart();

    assertThat(store.height()).as("height()").isEqualTo(late + 1);
    assertThat(store.read(1)).as("the block before the gap").contains(block(1));
    assertThat(store.read(2)).as("a block in the gap").isEmpty();
    assertThat(store.read(late)).as("the block after the gap").contains(block(late));
  }

  @Test
  void positionIsIndependentOfTheHeightAndSurvivesARestart() throws Exception {
    ChannelStore store = storeWith(1, 2);
    assertThat(store.position()).as("position() after append").isEqualTo(1);
    store.savePosition(2);
    store.savePosition(100);
    store.force();

    ChannelStore restarted = restart();

    assertThat(restarted.position()).as("position()").isEqualTo(100);
    assertThat(restarted.height()).as("height()").isEqualTo(3);
  }

  /** A full disk cuts a write short, and after a power failure, the rest can read as zeros. */
  @Test
  void incompleteWriteLosesNoDurableBlock() throws Exception {
    ChannelStore store = storeWith(1, 2);
    Map<Path, byte[]> durable = files();
    store.append(3, block(3));
    Map<Path, byte[]> written = files();
    closeStore();
    for (var file : written.entrySet()) {
      byte[] content = file.getValue();
      int intact = Math.min(durable.getOrDefault(file.getKey(), content).length, content.length);
      Arrays.fill(content, (intact + content.length) / 2, content.length, (byte) 0);
      Files.write(file.getKey(), content);
    }

    ChannelStore recovered = restart();
    recovered.savePosition(3);
    recovered.force();

    assertThat(restart().read(2)).as("the last durable block").contains(block(2));
  }

  @Test
  void openStoreCannotBeOpenedAgain() throws Exception {
    Assumptions.assumeTrue(directory().isPresent());
    var _ = storeWith(1);

    assertThatThrownBy(this::open, "a second store would overwrite the first one's blocks");
  }

  @Test
  @EnabledOnOs({OS.LINUX, OS.MAC})
  void otherUsersCannotReadTheFiles() throws Exception {
    var _ = storeWith(1);

    for (Path file : files().keySet()) {
      assertThat(Files.getPosixFilePermissions(file)).as("%s", file).doesNotContain(OTHERS_READ);
    }
  }
}
