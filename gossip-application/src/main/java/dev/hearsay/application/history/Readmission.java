// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.history;

import dev.hearsay.application.commit.Committer;
import dev.hearsay.domain.block.BlockRange;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.SigningException;
import java.time.Duration;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Extends a ledger forward while the configuration at its height does not admit this node, so that
 * gossip cannot supply blocks. That configuration may be long outdated: the organization was added
 * later, was removed and added again, or has since replaced its CA. Peers and orderers grant access
 * according to their own, current configuration, so the node simply asks them for the next blocks.
 * It verifies and commits these blocks as usual, until one of them admits it.
 */
final class Readmission implements FetchTarget {

  private static final Bytes PROBE = Bytes.utf8("hearsay: is this node a reader?");

  private final Committer committer;
  private final HistoryPorts ports;

  /** The last configuration that was checked, and whether it accepts this node's certificate. */
  private @Nullable ChannelConfig checked;

  private boolean acceptsCertificate;

  Readmission(Committer committer, HistoryPorts ports) {
    this.committer = committer;
    this.ports = ports;
  }

  @Override
  public boolean prepare() {
    return !isAdmitted();
  }

  @Override
  public OptionalLong next() {
    return isAdmitted() ? OptionalLong.empty() : OptionalLong.of(committer.position().height());
  }

  private boolean isAdmitted() {
    if (!committer.isMember()) {
      return false;
    }
    ChannelConfig config = committer.config();
    if (checked == null || checked.sequence() != config.sequence()) {
      checked = config;
      acceptsCertificate = isReader(config.channel());
    }
    return acceptsCertificate;
  }

  private boolean isReader(ChannelId channel) {
    MessageCryptoService crypto = ports.crypto();
    try {
      return crypto.verifyByChannel(channel, crypto.self().identity(), crypto.sign(PROBE), PROBE);
    } catch (SigningException unavailable) {
      return true; // Without its key, the node could not fetch anything.
    }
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
