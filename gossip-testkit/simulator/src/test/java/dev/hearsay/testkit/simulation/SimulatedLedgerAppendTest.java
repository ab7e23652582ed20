// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import dev.hearsay.domain.port.Ledger;
import dev.hearsay.testkit.contracts.LedgerContract;

public class SimulatedLedgerAppendTest extends LedgerContract {

  private final SimulatedLedger ledger = new SimulatedLedger();

  @Override
  protected Ledger open() {
    return ledger;
  }

  /** The ledger outlives the simulated node, so a crash loses nothing. */
  @Override
  protected void simulateCrash(Ledger crashed) {}
}
