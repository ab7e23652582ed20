// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import dev.hearsay.cli.support.ExitCodes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.util.Map;

/**
 * The container image's health check. It tests whether the node accepts connections. That is
 * sufficient because the container exits when the node stops.
 *
 * <p>The check runs twice a minute, so it is a separate program that loads as few classes as
 * possible. It reads the address from {@code CORE_PEER_LISTENADDRESS}, not from a file. If that
 * variable is empty or not set, the check tries port 7051 on the loopback address and on the
 * container's host name.
 */
public final class ServingCheck {
  private static final String ADDRESS = "CORE_PEER_LISTENADDRESS";
  private static final String DEFAULT_ADDRESS = "0.0.0.0:7051";
  private static final int CONNECT_TIMEOUT_MILLIS = 5_000;

  private ServingCheck() {}

  /** Exits with 0 if the node accepts a connection, and with 1 otherwise. */
  public static void main(String[] args) {
    System.exit(serves(System.getenv()) ? ExitCodes.SUCCESS : ExitCodes.FAILURE);
  }

  static boolean serves(Map<String, String> environment) {
    String address = addressIn(environment);
    int colon = address.lastIndexOf(':');
    int port = Integer.parseInt(address.substring(colon + 1));
    try {
      InetAddress host = InetAddress.getByName(address.substring(0, colon));
      return host.isAnyLocalAddress()
          ? accepts(InetAddress.getLoopbackAddress(), port)
              || accepts(InetAddress.getLocalHost(), port)
          : accepts(host, port);
    } catch (UnknownHostException e) {
      return false;
    }
  }

  static String addressIn(Map<String, String> environment) {
    String address = environment.getOrDefault(ADDRESS, "");
    return address.isEmpty() ? DEFAULT_ADDRESS : address;
  }

  private static boolean accepts(InetAddress host, int port) {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(host, port), CONNECT_TIMEOUT_MILLIS);
      return true;
    } catch (IOException refused) {
      return false;
    }
  }
}
