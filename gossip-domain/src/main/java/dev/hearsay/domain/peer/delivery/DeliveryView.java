// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.peer.delivery;

import dev.hearsay.domain.event.DeliveryEnd;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import java.time.Instant;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;

/**
 * An immutable snapshot of the status of block delivery from a channel's orderers.
 *
 * @param orderer the orderer from which blocks are currently requested, or {@link Endpoint#NONE} if
 *     there is none
 * @param lastBlock when the last block arrived from an orderer or, if none has, when delivery
 *     started
 * @param blocks the number of blocks received that the ledger did not already have
 * @param ends how many times orderers stopped sending, by cause; causes that never occurred are
 *     omitted
 * @param problem a one-line reason why no orderer is sending blocks, or empty if an orderer is
 *     sending them
 */
public record DeliveryView(
    ChannelId channel,
    Endpoint orderer,
    Instant lastBlock,
    long blocks,
    Map<DeliveryEnd, Long> ends,
    String problem) {

  /** Makes an unmodifiable copy of {@code ends}. */
  public DeliveryView {
    Map<DeliveryEnd, Long> copy = new EnumMap<>(DeliveryEnd.class);
    copy.putAll(ends);
    ends = Collections.unmodifiableMap(copy);
  }

  /**
   * Returns whether an orderer is sending the channel's blocks, or will send them as soon as there
   * are any.
   */
  public boolean isConnected() {
    return !orderer.equals(Endpoint.NONE) && problem.isEmpty();
  }

  /**
   * Returns how many times an orderer was abandoned because it sent nothing while more blocks were
   * known to exist. Such an orderer is lagging, partitioned, or withholding blocks.
   */
  public long suspicions() {
    return ends.getOrDefault(DeliveryEnd.LAGGING, 0L);
  }
}
