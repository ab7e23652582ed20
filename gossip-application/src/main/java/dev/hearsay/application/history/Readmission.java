// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.history;

import dev.hearsay.application.commit.Committer;
import dev.hearsay.domain.block.BlockRange;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Rejection;
import java.time.Duration;
import java.util.OptionalLong;

/**
 * Extends a ledger forward while the configuration at its height does not list the local
 * organization. That configuration may be long outdated, because the organization was added later,
 * or was removed and added again. Peers and orderers grant access according to their own, current
 * configuration, so the node simply asks them for the next blocks. It verifies and commits these
 * blocks as usual, and joins the channel at the block that adds the organization.
 */
final class Readmission implements FetchTarget {

  private final Committer committer;
  private final HistoryPorts ports;

  Readmission(Committer committer, HistoryPorts ports) {
    this.committer = committer;
    this.ports = ports;
  }

  @Override
  public boolean prepare() {
    return !committer.isMember();
  }

  @Override
  public OptionalLong next() {
    return committer.isMember()
        ? OptionalLong.empty()
        : OptionalLong.of(committer.position().height());
  }

  @Override
  public BlockRange range(long count) {
    long height = committer.position().height();
    return new BlockRange(height, height + count);
  }

  @Override
  public Verdict accept(long number, Bytes block) {
    return ports
        .commit(number, block)
        .<Verdict>map(detail -> new Verdict.Rejected(Rejection.BAD_BLOCK, detail))
        .orElseGet(Verdict.Stored::new);
  }

  @Override
  public Duration finished(BatchResult result) {
    ports.force();
    return Duration.ZERO;
  }
}
