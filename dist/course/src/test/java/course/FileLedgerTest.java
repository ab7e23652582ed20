// SPDX-License-Identifier: Apache-2.0
package course;

import dev.hearsay.domain.port.Ledger;
import dev.hearsay.testkit.contracts.LedgerContract;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Checks exercise 8, part 1. All tests are inherited from the port's contract test. */
@ExtendWith(EndlessLoops.class)
class FileLedgerTest extends LedgerContract {
  @TempDir private Path directory;

  /** Like a restart, this method resets the static variables. */
  @Override
  protected Ledger open() {
    return ProcessClassLoader.create(FileLedger.class, Ledger.class, Path.class, directory);
  }

  /** Abandons the ledger without closing it, like a process that is killed. */
  @Override
  protected void simulateCrash(Ledger ledger) {}
}
