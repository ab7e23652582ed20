// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.howto;

import dev.hearsay.application.base.Closer;
import dev.hearsay.application.service.ChannelLogChaosTest;
import dev.hearsay.domain.port.ChannelStore;
import example.FileStore;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The example's store on disk, under the faults that a followed channel must survive. */
class FileStoreChaosTest extends ChannelLogChaosTest {
  @AutoClose private final Closer closer = new Closer();
  @TempDir private Path directory;

  @Override
  protected Callable<ChannelStore> diskOf(String name) {
    return () -> closer.register(new FileStore(directory.resolve(name)));
  }

  @Override
  @ParameterizedTest
  @ValueSource(longs = {2, 4})
  protected void consumersGetTheChainOnceAndInOrder(long seed) throws Exception {
    super.consumersGetTheChainOnceAndInOrder(seed);
  }
}
