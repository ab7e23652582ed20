// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.ledger;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.Ledger;
import dev.hearsay.testkit.contracts.LedgerContract;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;

class BlockLogLedgerContractTest extends LedgerContract {

  @TempDir private Path folder;

  /**
   * After a crash, a block log has its caller recognize the configuration blocks. The tests with a
   * crash use only blocks 0 and 1 as configurations.
   */
  private List<Bytes> configurations = List.of();

  /** Continues with a copy of the files as they were before the ledger was closed. */
  @Override
  protected void simulateCrash(Ledger ledger) {
    configurations = List.of(ledger.read(0).orElseThrow(), ledger.read(1).orElseThrow());
    try (ledger;
        Stream<Path> files = Files.list(folder)) {
      List<Path> written = files.toList();
      folder = Files.createDirectory(folder.resolve("after the crash"));
      for (Path file : written) {
        Files.copy(file, folder.resolve(file.getFileName()));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  protected Ledger open() {
    return BlockLog.openLedger(
        folder.resolve("blocks.log"), 0, (before, block) -> configurations.contains(block));
  }
}
