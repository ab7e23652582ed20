// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.history;

import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.limit.PrintableText;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs the progress of backfilling one ledger: the start, the end, and a line now and then in
 * between. Short interruptions are normal, so a problem is logged only once it has persisted.
 */
final class BackfillLog {

  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");

  private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(30);
  private static final Duration STALL_TIME = Duration.ofMinutes(1);

  private final ChannelId channel;
  private long remaining;
  private long loggedNanos;
  private long progressNanos;
  private boolean hasWarned;

  BackfillLog(ChannelId channel) {
    this.channel = channel;
  }

  void report(BackfillStatus status, Now now) {
    String count = Long.toUnsignedString(status.remaining());
    if (status.remaining() != remaining) {
      if (status.remaining() == 0) {
        LOG.info("channel '{}': backfill is complete; the ledger starts at block 0", channel);
      } else if (remaining == 0 || hasWarned || now.hasPassed(PROGRESS_INTERVAL, loggedNanos)) {
        LOG.info("channel '{}': backfilling old blocks, {} to go", channel, count);
        loggedNanos = now.elapsedNanos();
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
          count,
          PrintableText.of(status.describeProblem()));
    }
  }
}
