// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.howto;

import dev.hearsay.application.base.Closer;
import dev.hearsay.application.service.ChannelLogChaosTest;
import dev.hearsay.domain.port.ChannelStore;
import dev.hearsay.ledger.DiskStore;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The store on disk, under the faults that a followed channel must survive. */
class DiskStoreChaosTest extends ChannelLogChaosTest {
  @AutoClose private final Closer closer = new Closer();
  private final Map<String, DiskStore> stores = new HashMap<>();
  @TempDir private Path directory;

  @Override
  protected Callable<ChannelStore> diskOf(String name) {
    return () -> {
      Optional.ofNullable(stores.get(name)).ifPresent(DiskStore::close);
      DiskStore store = closer.register(DiskStore.open(directory.resolve(name)));
      stores.put(name, store);
      return store;
    };
  }

  @Override
  @ParameterizedTest
  @ValueSource(longs = {2, 4})
  protected void consumersGetTheChainOnceAndInOrder(long seed) throws Exception {
    super.consumersGetTheChainOnceAndInOrder(seed);
  }
}
