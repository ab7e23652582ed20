// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.commit;

import static dev.hearsay.domain.id.BlockNumbers.higher;
import static dev.hearsay.domain.id.BlockNumbers.isBelow;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.application.commit.JoinBlock;
import dev.hearsay.application.judge.CommitWarning;
import dev.hearsay.application.judge.ConfigurationTracker;
import java.util.function.Consumer;

/**
 * Checks that the configurations in a ledger follow from the join block by valid updates. The check
 * runs whenever a node attaches. Configurations in or after a gap cannot be checked until
 * backfilling has closed that gap. Confined to the channel's loop, except for {@link #isDue}.
 */
final class ConfigurationProof {

  private final JoinBlock joinBlock;
  private final long joinNumber;
  private final ChannelStorage storage;
  private final ConfigurationTracker configurations;

  /**
   * Whether the ledger has a gap above the join block, or had one that backfilling has filled, and
   * there are configurations in or after that gap.
   */
  private volatile boolean isUnproven;

  /**
   * Examines a ledger that has just been opened.
   *
   * @param namedConfig the number of the configuration block that the last block refers to
   */
  ConfigurationProof(
      JoinBlock joinBlock,
      long joinNumber,
      ChannelStorage storage,
      ConfigurationTracker configurations,
      long namedConfig) {
    this.joinBlock = joinBlock;
    this.joinNumber = joinNumber;
    this.storage = storage;
    this.configurations = configurations;
    this.isUnproven =
        isBelow(joinNumber + 1, storage.verified().first())
            && isBelow(joinNumber, higher(namedConfig, configurations.activeNumber()));
  }

  /** Returns whether a gap with unproven configurations has been closed. */
  boolean isDue() {
    return isUnproven && !isBelow(joinNumber + 1, storage.ledger().first());
  }

  /**
   * Validates the stored configurations after the active one, and adopts the valid ones. If the
   * proof {@linkplain #isDue is due}, starts at the join block instead.
   *
   * @param lastConfig the number of the ledger's last configuration block
   * @throws SetupException if the active configuration does not follow from the join block
   */
  void check(long lastConfig, Consumer<CommitWarning> warnings) {
    long stored = configurations.activeNumber();
    boolean proves = isDue();
    if (proves) {
      configurations.rewind(joinNumber, joinBlock.block(), joinBlock.config());
    }
    configurations.revalidate(
        lastConfig, endOfHistory(stored), storage.ledger(), storage.ledger().first(), warnings);
    if (isBelow(configurations.activeNumber(), stored)) {
      throw new SetupException(
          "%s: the configuration in block %s of channel '%s' does not follow from %s by valid updates; move the log aside, or join with a newer configuration block"
              .formatted(
                  storage.ledger(),
                  Long.toUnsignedString(stored),
                  joinBlock.channel(),
                  joinBlock.source()));
    }
    isUnproven &= !proves;
  }

  /**
   * Returns the number of the first block after the history, which consists of the backfilled
   * blocks and all blocks up to the join block or the configuration in effect. A configuration
   * after the history is one that a running node has already refused.
   */
  private long endOfHistory(long inEffect) {
    return storage.endOfBackfilled(higher(joinNumber, inEffect) + 1);
  }
}
