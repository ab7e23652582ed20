// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.net;

import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.pki.FailureText;
import dev.hearsay.pki.TlsName;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;

/** The rules that all servers share for the address on which they listen. */
public final class BindAddress {

  private BindAddress() {}

  /**
   * Returns the address to bind. Every spelling of the wildcard becomes the one that serves both IP
   * families, and that also works on a host without IPv6.
   */
  public static InetSocketAddress of(InetSocketAddress configured) throws UnknownHostException {
    if (configured.isUnresolved()) {
      throw new UnknownHostException("unknown host " + configured.getHostString());
    }
    return isWildcard(configured) ? new InetSocketAddress(configured.getPort()) : configured;
  }

  /** Returns whether a host is an address such as {@code 0.0.0.0} or {@code ::}. */
  public static boolean isWildcard(String host) {
    return TlsName.isAddress(host) && isWildcard(new InetSocketAddress(host, 0));
  }

  private static boolean isWildcard(InetSocketAddress address) {
    return !address.isUnresolved() && address.getAddress().isAnyLocalAddress();
  }

  /** Returns the host at which this machine reaches a server that listens on {@code host}. */
  public static String localHost(String host) {
    return isWildcard(host) ? InetAddress.getLoopbackAddress().getHostAddress() : host;
  }

  /** Formats an address for a message, with brackets around an IPv6 address. */
  public static String text(String host, int port) {
    return host.startsWith("[") ? host + ":" + port : Endpoint.of(host, port).text();
  }

  /** Describes why an address could not be bound. */
  public static String causeOf(Exception failure) {
    return FailureText.rootCause(failure);
  }
}
