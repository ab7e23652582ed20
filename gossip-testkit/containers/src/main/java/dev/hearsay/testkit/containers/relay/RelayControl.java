// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers.relay;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Collection;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A client that controls a running {@link Relay}. Each method returns once its change is in effect.
 *
 * @param address the address on which the relay accepts requests
 */
public record RelayControl(InetSocketAddress address) {
  private static final int TIMEOUT_MILLIS = 60_000;

  /** Registers the host name of a node's container and the port that the node listens on. */
  public void place(String node, String host, int port) {
    request(Stream.of("%s %s %s %s".formatted(Relay.CONTAINER, node, host, port)));
  }

  /** Applies an impairment to the traffic on the given routes. */
  public void impair(Collection<RelayRoute> routes, Impairment impairment) {
    request(
        routes.stream()
            .map(route ->
                String.join(" ", Relay.IMPAIR, route.from(), route.to(), impairment.text())));
  }

  /** Removes all impairments. */
  public void heal() {
    request(Stream.of(Relay.HEAL));
  }

  private void request(Stream<String> lines) {
    try (Socket connection = new Socket(address.getAddress(), address.getPort())) {
      connection.setSoTimeout(TIMEOUT_MILLIS);
      Lines.write(
          connection.getOutputStream(),
          Stream.concat(lines, Stream.of(Relay.DONE)).collect(Collectors.joining("\n")));
      Lines.read(connection.getInputStream());
    } catch (IOException e) {
      throw new UncheckedIOException("cannot control the relay", e);
    }
  }
}
