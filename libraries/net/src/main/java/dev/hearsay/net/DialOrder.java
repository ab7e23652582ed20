// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.net;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The order in which a node tries the addresses of a host name.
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

  /** Returns the addresses in the order in which to dial them at {@code port}. May block. */
  public List<InetAddress> of(InetAddress[] resolved, int port) {
    List<InetAddress> all = List.of(resolved);
    List<InetAddress> own =
        all.size() == 1 ? List.of() : all.stream().filter(host -> isOwn(host, port)).toList();
    return all.stream().sorted(Comparator.comparing(own::contains)).toList();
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
