// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.application.base;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Endpoint;
import java.util.Optional;

/**
 * An address on which a server listens.
 *
 * @param host the host name or IP address to bind to, or {@code 0.0.0.0} for all interfaces; IPv6
 *     addresses have no brackets
 * @param port the port, or 0 for any free port
 */
@InternalApi
public record ListenAddress(String host, int port) {
  private static final String ALL_INTERFACES = "0.0.0.0";
  private static final String ANY_PORT = ":0";

  /**
   * Parses {@code host:port}, or {@code :port} for all interfaces. Returns empty if {@code address}
   * has neither form.
   */
  public static Optional<ListenAddress> parse(String address) {
    String text = withHost(address);
    boolean anyPort = text.endsWith(ANY_PORT);
    Endpoint endpoint = new Endpoint(anyPort ? text.substring(0, text.length() - 1) + "1" : text);
    return endpoint.isDialable()
        ? Optional.of(new ListenAddress(endpoint.host(), anyPort ? 0 : endpoint.port()))
        : Optional.empty();
  }

  /**
   * Parses an address like {@link #parse(String)}.
   *
   * @param what the name of the address in the error message
   * @throws IllegalArgumentException if the address is malformed
   */
  public static ListenAddress require(String what, String address) {
    return parse(address)
        .orElseThrow(() ->
            new IllegalArgumentException(
                what + " '" + address + "' is not host:port, such as localhost:7051"));
  }

  /**
   * Returns the address to listen on if peers dial this one: the loopback interface for a loopback
   * host, and all interfaces for any other host, which may be a name that only peers can resolve.
   */
  public ListenAddress localInterface() {
    boolean isLoopback = host.equals("localhost") || host.startsWith("127.") || host.equals("::1");
    return isLoopback ? this : new ListenAddress(ALL_INTERFACES, port);
  }

  /**
   * Returns the address, adding {@code 0.0.0.0} as the host if the address consists of only a port.
   */
  public static String withHost(String address) {
    return address.startsWith(":") && address.indexOf(':', 1) < 0
        ? ALL_INTERFACES + address
        : address;
  }

  @Override
  public String toString() {
    return Endpoint.of(host, port).text();
  }
}
