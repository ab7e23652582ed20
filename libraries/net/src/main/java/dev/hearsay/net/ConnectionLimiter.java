// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.net;

import dev.hearsay.domain.message.Rejection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** A limiter for a server's connections, both in total and per address. Thread-safe. */
public final class ConnectionLimiter {
  private final int maxTotal;
  private final int maxPerAddress;
  private final RejectionListener rejections;
  private final Map<String, Integer> byHost = new HashMap<>();
  private int total;

  /** Creates a limiter that reports each excess connection to {@code rejections}. */
  public ConnectionLimiter(int maxTotal, int maxPerAddress, RejectionListener rejections) {
    this.maxTotal = maxTotal;
    this.maxPerAddress = maxPerAddress;
    this.rejections = rejections;
  }

  /**
   * Counts a new connection toward the limits until it is released. If the connection would exceed
   * a limit, this method reports a rejection and returns false.
   */
  public boolean admit(String host) {
    Optional<String> exceeded = reserve(host);
    exceeded.ifPresent(limit -> rejections.rejected(Rejection.TOO_MANY_LINKS, host, limit));
    return exceeded.isEmpty();
  }

  private synchronized Optional<String> reserve(String host) {
    if (total >= maxTotal) {
      return Optional.of("more than " + maxTotal + " connections");
    }
    if (byHost.getOrDefault(host, 0) >= maxPerAddress) {
      return Optional.of("more than " + maxPerAddress + " connections from one address");
    }
    total++;
    byHost.merge(host, 1, Integer::sum);
    return Optional.empty();
  }

  /** Stops counting a connection that was admitted. */
  public synchronized void release(String host) {
    total--;
    byHost.computeIfPresent(host, (same, count) -> count == 1 ? null : count - 1);
  }
}
