// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.ChannelStore;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Contract tests for {@link ChannelStore}: blocks and the position survive a restart. */
@ExtendWith(FailFast.class)
public abstract class ChannelStoreContract {

  /**
   * Opens this test's store. The store is empty on the first call. Each later call stands for a
   * restart, and returns a store with everything that was durable.
   */
  protected abstract ChannelStore open();

  private static Bytes block(long number) {
    return Bytes.utf8("block ".repeat(50) + number);
  }

  private ChannelStore storeWith(long... numbers) {
    ChannelStore store = open();
    LongStream.of(numbers).forEach(number -> store.append(number, block(number)));
    store.force();
    return store;
  }

  @Test
  void emptyStoreStartsAtBlockOne() {
    ChannelStore store = open();

    assertThat(store.height()).as("height()").isEqualTo(1);
    assertThat(store.position()).as("position()").isEqualTo(1);
    assertThat(store.read(0)).as("read(0)").isEmpty();
    assertThat(store.read(1)).as("read(1)").isEmpty();
  }

  @Test
  void blocksSurviveARestart() {
    var _ = storeWith(1, 2, 3);

    ChannelStore store = open();

    assertThat(store.height()).as("height()").isEqualTo(4);
    assertThat(store.read(1)).as("read(1)").contains(block(1));
    assertThat(store.read(3)).as("read(3)").contains(block(3));
    assertThat(store.read(4)).as("read(4)").isEmpty();
  }

  @Test
  void heightIncludesBlocksThatAreNotDurableYet() {
    ChannelStore store = open();

    store.append(1, block(1));

    assertThat(store.height()).as("height()").isEqualTo(2);
  }

  @Test
  void gapKeepsTheEarlierBlocks() {
    long late = 1L << 40;
    var _ = storeWith(1, late);

    ChannelStore store = open();

    assertThat(store.height()).as("height()").isEqualTo(late + 1);
    assertThat(store.read(1)).as("the block before the gap").contains(block(1));
    assertThat(store.read(2)).as("a block in the gap").isEmpty();
    assertThat(store.read(late)).as("the block after the gap").contains(block(late));
  }

  @Test
  void positionIsIndependentOfTheHeightAndSurvivesARestart() {
    ChannelStore store = storeWith(1, 2);
    assertThat(store.position()).as("position() after append").isEqualTo(1);
    store.savePosition(2);
    store.savePosition(100);
    store.force();

    ChannelStore restarted = open();

    assertThat(restarted.position()).as("position()").isEqualTo(100);
    assertThat(restarted.height()).as("height()").isEqualTo(3);
  }
}
