// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.commit;

import dev.hearsay.domain.InternalApi;

/** A ledger that can tell the blocks that were appended from those that were backfilled. */
@InternalApi
public interface AppendedBlocks {

  /** Returns the unsigned block number below which all stored blocks were backfilled. */
  long firstAppended();
}
