// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import dev.hearsay.domain.message.Rejection;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** A limiter for a server's connections, both in total and per address. Thread-safe. */
final class ConnectionLimiter {

  private final GrpcLimits.Counts limits;
  private final RejectionListener rejections;
  private final AtomicInteger total = new AtomicInteger();
  private final Map<String, Integer> byHost = new ConcurrentHashMap<>();

  ConnectionLimiter(GrpcLimits.Counts limits, RejectionListener rejections) {
    this.limits = limits;
    this.rejections = rejections;
  }

  /**
   * Counts a new connection toward the limits for as long as it is open. If the connection would
   * exceed a limit, this method reports a rejection and returns false.
   */
  boolean admit(Channel connection) {
    String host = TlsBinding.host(connection.remoteAddress());
    boolean withinTotal = total.incrementAndGet() <= limits.connections();
    boolean withinHost = byHost.merge(host, 1, Integer::sum) <= limits.connectionsPerAddress();
    if (withinTotal && withinHost) {
      var ignored = connection.closeFuture().addListener(closed -> release(host));
      return true;
    }
    release(host);
    String exceeded =
        withinTotal
            ? limits.connectionsPerAddress() + " connections from one address"
            : limits.connections() + " connections";
    rejections.rejected(Rejection.TOO_MANY_LINKS, host, "more than " + exceeded);
    return false;
  }

  private void release(String host) {
    total.decrementAndGet();
    byHost.computeIfPresent(host, (same, count) -> count == 1 ? null : count - 1);
  }
}
