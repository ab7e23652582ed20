// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.commit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.BackfillableLedger;
import dev.hearsay.domain.port.Ledger;
import dev.hearsay.testkit.contracts.BackfillableLedgerContract;
import org.junit.jupiter.api.Test;

public class SimulatedDiskTest extends BackfillableLedgerContract {

  private final SimulatedDisk disk = new SimulatedDisk();

  @Override
  protected BackfillableLedger open() {
    return disk;
  }

  @Override
  protected void simulateCrash(Ledger ledger) {
    disk.loseUnforced();
  }

  @Test
  void crashLosesBlocksAndConfigurationsThatWereNotForced() {
    Bytes genesis = Bytes.utf8("genesis");
    SimulatedDisk crashing = new SimulatedDisk(genesis);
    crashing.append(1, Bytes.utf8("forced"), false);
    crashing.force();
    crashing.append(2, Bytes.utf8("update"), true);

    assertThat(crashing.loseUnforced()).isEqualTo(1);
    assertThat(crashing.height()).isEqualTo(2);
    assertThat(crashing.configuration()).contains(genesis);
  }
}
