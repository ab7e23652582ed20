// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.net;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The order in which a node tries the addresses of a host name, and the time that each one gets.
 *
 * <p>{@link SilentAddresses} come after the others, with the most recent one last. Repeated dials
 * therefore reach every address.
 *
 * <p>A name that includes the node's own address stands for a group, as a headless Service does.
 * The node then tries its own address last, so that its first call finds another member even if the
 * transport is wrapped in a way that hides the name's addresses from the node.
 *
 * @param listening the node's server address, with port 0 if the port is unknown
 */
public record DialOrder(@Nullable InetSocketAddress listening) {
  /** The order for a client that has no server. */
  public static final DialOrder AS_RESOLVED = new DialOrder(null);

  /** The time for each address but the last in a stream transport, whose dials may take long. */
  public static final Duration STREAM_FALLBACK = Duration.ofMillis(1_500);

  /** A smaller share of a timeout would be shorter than a round trip to a distant host. */
  private static final int MAX_SHARES = 3;

  /** Returns an address's share of a dial's timeout, which is at least a third. */
  public static Duration shareOf(Duration timeout, int addresses) {
    return timeout.dividedBy(Math.min(addresses, MAX_SHARES));
  }

  /** Returns the addresses in the order in which to dial them at {@code port}. May block. */
  public List<InetSocketAddress> of(InetAddress[] resolved, int port, SilentAddresses silent) {
    // The ranks are read first, because other dials change them.
    Map<InetSocketAddress, Long> ranks = new LinkedHashMap<>();
    for (InetAddress host : resolved) {
      InetSocketAddress address = new InetSocketAddress(host, port);
      ranks.put(
          address,
          resolved.length > 1 && isOwn(host, port) ? Long.MAX_VALUE : silent.rankOf(address));
    }
    return ranks.entrySet().stream()
        .sorted(Map.Entry.comparingByValue())
        .map(Map.Entry::getKey)
        .toList();
  }

  private boolean isOwn(InetAddress host, int port) {
    if (listening == null
        || listening.isUnresolved()
        || (listening.getPort() != 0 && listening.getPort() != port)) {
      return false;
    }
    try {
      return listening.getAddress().isAnyLocalAddress()
          ? host.isLoopbackAddress() || NetworkInterface.getByInetAddress(host) != null
          : host.equals(listening.getAddress());
    } catch (SocketException interfacesUnknown) {
      return false;
    }
  }
}
