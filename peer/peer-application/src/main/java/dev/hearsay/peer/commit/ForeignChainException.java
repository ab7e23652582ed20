// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.peer.commit;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.application.commit.JoinBlock;
import dev.hearsay.domain.InternalApi;

/** Thrown when a join block contradicts the stored blocks. The ledger is left unchanged. */
@InternalApi
public final class ForeignChainException extends SetupException {
  private static final long serialVersionUID = 1L;

  /**
   * Creates an exception that names the remedy.
   *
   * @param ledger the ledger, such as the path of its file
   * @param number the unsigned number of a stored block
   * @param relation how that block relates to the join block, such as "does not follow"
   */
  public ForeignChainException(JoinBlock start, Object ledger, long number, String relation) {
    super(
        "%s holds blocks from another network that also has a channel '%s', or from before the channel was re-created: block %s %s %s; use the right join block, or move the log aside"
            .formatted(
                ledger, start.channel(), Long.toUnsignedString(number), relation, start.source()));
  }
}
