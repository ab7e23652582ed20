// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.ledger;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.BlockReader;
import dev.hearsay.testkit.contracts.BlockReaderContract;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

class BlockLogReaderContractTest extends BlockReaderContract {

  @TempDir private Path folder;
  private BlockLog log;

  @BeforeEach
  void open() {
    log = BlockLog.open(folder.resolve("blocks.log"), 0);
  }

  @AfterEach
  void close() {
    log.close();
  }

  @Override
  protected BlockReader ledger(Map<Long, Bytes> blocks) {
    blocks.forEach(log::appendLater);
    log.force();
    return log;
  }
}
