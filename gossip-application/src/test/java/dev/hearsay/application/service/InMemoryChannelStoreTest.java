// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.ChannelStore;
import dev.hearsay.fixtures.process.ChildProcess;
import dev.hearsay.testkit.contracts.ChannelStoreContract;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class InMemoryChannelStoreTest extends ChannelStoreContract {
  private final ChannelStore store = new InMemoryChannelStore(10_000);

  @Override
  protected ChannelStore open() {
    return store;
  }

  @Test
  void fullStoreRefusesABlockAndKeepsTheOthers() {
    Bytes block = Bytes.wrap(new byte[6_000]);
    store.append(1, block);

    assertThatThrownBy(() -> store.append(2, block)).hasMessageContaining("a store on disk");

    assertThat(store.height()).isEqualTo(2);
    assertThat(store.read(1)).contains(block);
  }

  @Test
  void storesShareABudgetUntilOneIsUnreachable() {
    var budget = new InMemoryChannelStore.Budget(10_000);
    Bytes block = Bytes.wrap(new byte[6_000]);
    List<ChannelStore> reachable = new ArrayList<>(List.of(new InMemoryChannelStore(budget)));
    reachable.getFirst().append(1, block);
    ChannelStore second = new InMemoryChannelStore(budget);
    assertThatThrownBy(() -> second.append(1, block)).hasMessageContaining("a store on disk");

    reachable.clear();
    second.append(1, block);

    assertThat(second.read(1)).contains(block);
    assertThatThrownBy(() -> second.append(2, block)).hasMessageContaining("a store on disk");
  }

  /** Fills two stores in a JVM of its own, because other tests need the shared budget. */
  static final class TwoStores {
    private TwoStores() {}

    static void main() {
      List<ChannelStore> stores = List.of(new InMemoryChannelStore(), new InMemoryChannelStore());
      for (ChannelStore store : stores) {
        assertThatThrownBy(() -> fill(store)).isInstanceOf(IllegalStateException.class);
      }
      assertThat(stores.getFirst().height()).isGreaterThan(100);
      assertThat(stores.getLast().height()).isEqualTo(1);
    }

    private static void fill(ChannelStore store) {
      for (int number = 1; number < 10_000; number++) {
        store.append(number, Bytes.wrap(new byte[100_000]));
      }
    }
  }

  @Test
  void defaultStoresTogetherStopBeforeTheHeapDoes() {
    ChildProcess.jvm(TwoStores.class, "-Xmx64m").run().expectSuccess();
  }
}
