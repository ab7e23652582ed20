// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.history;

import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.limit.PrintableText;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs the end of backfilling one ledger, and its problems; {@link ChannelProgress} logs the rest.
 * Short interruptions are normal, so a problem is logged only once it has persisted.
 */
final class BackfillLog {

  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");

  private static final Duration STALL_TIME = Duration.ofMinutes(1);

  private final ChannelId channel;
  private long remaining;
  private long progressNanos;
  private boolean hasWarned;

  BackfillLog(ChannelId channel) {
    this.channel = channel;
  }

  void report(BackfillStatus status, Now now) {
    if (status.remaining() != remaining) {
      if (status.remaining() == 0) {
        LOG.info("channel '{}': backfill is complete; the ledger starts at block 0", channel);
      }
      remaining = status.remaining();
      progressNanos = now.elapsedNanos();
      hasWarned = false;
    } else if (!status.problem().isEmpty()
        && !hasWarned
        && now.hasPassed(STALL_TIME, progressNanos)) {
      hasWarned = true;
      LOG.warn(
          "channel '{}': the blocks before block {} cannot be backfilled yet ({}); the node keeps"
              + " trying unless hearsay.backfill is off",
          channel,
          Long.toUnsignedString(remaining),
          PrintableText.of(status.describeProblem()));
    }
  }
}
