// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.domain.peer.delivery;

import dev.hearsay.domain.limit.BoundedCollections;
import dev.hearsay.domain.peer.delivery.SilentConnections.Connection;
import dev.hearsay.domain.port.OrdererClient.DeliverRequest;
import java.util.Map;
import java.util.Objects;

/**
 * How long the bytes of each partial block have taken to arrive, including the outages that its
 * connection has survived. Earlier attempts at a block count too. Otherwise, regular outages could
 * restart it forever.
 */
final class DownloadTimes {
  private static final int MAX_BLOCKS = 1_000;

  /** The time so far, and the state of the connection when the block was last observed. */
  private record Download(long nanos, long usedNanos, long heardNanos) {}

  private final Map<DeliverRequest, Download> downloads = BoundedCollections.map(MAX_BLOCKS);

  /** Adds the time for which a connection has been receiving bytes since the previous call. */
  void observe(Connection connection) {
    Download current = new Download(0, connection.usedNanos(), connection.heardNanos());
    connection.partialBlocks().forEach(block -> downloads.merge(block, current, this::extend));
  }

  /** A new attempt began after the previous check, so even the shortest one adds some time. */
  private Download extend(Download known, Download current) {
    boolean isSameAttempt = known.usedNanos() == current.usedNanos();
    long gap =
        isSameAttempt
            ? current.heardNanos() - known.heardNanos()
            : SilentConnections.INTERVAL.toNanos();
    return new Download(known.nanos() + gap, current.usedNanos(), current.heardNanos());
  }

  /** Returns the longest time that any of a connection's partial blocks has taken. */
  long nanosAtStake(Connection connection) {
    return connection.partialBlocks().stream()
        .map(downloads::get)
        .filter(Objects::nonNull)
        .mapToLong(Download::nanos)
        .max()
        .orElse(0);
  }
}
