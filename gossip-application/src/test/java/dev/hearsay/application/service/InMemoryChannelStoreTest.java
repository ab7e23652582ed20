// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.ChannelStore;
import dev.hearsay.testkit.contracts.ChannelStoreContract;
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
}
