// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.ledger;

import dev.hearsay.domain.port.ChannelStore;
import dev.hearsay.testkit.contracts.ChannelStoreContract;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;

class DiskStoreContractTest extends ChannelStoreContract {
  @TempDir private Path directory;

  @Override
  protected ChannelStore open() {
    return DiskStore.open(directory);
  }

  @Override
  protected Optional<Path> directory() {
    return Optional.of(directory);
  }
}
