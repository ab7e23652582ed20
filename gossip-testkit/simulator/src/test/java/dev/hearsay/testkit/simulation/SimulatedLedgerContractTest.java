// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.BlockReader;
import dev.hearsay.testkit.contracts.BlockReaderContract;
import java.util.Map;

public class SimulatedLedgerContractTest extends BlockReaderContract {

  @Override
  protected BlockReader ledger(Map<Long, Bytes> blocks) {
    SimulatedLedger ledger = new SimulatedLedger();
    blocks.forEach(ledger::add);
    return ledger;
  }
}
