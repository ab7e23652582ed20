// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers.relay;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A client that controls a running {@link Relay}. Each method returns once its change is in effect.
 * Nodes are identified by name. Not thread-safe.
 */
public final class RelayControl {
  private static final int TIMEOUT_MILLIS = 60_000;

  private final RelayAddress address;
  private final Set<RelayRoute> interrupted = new HashSet<>();

  /** Creates a client for the relay that accepts requests on {@code address}. */
  public RelayControl(RelayAddress address) {
    this.address = address;
  }

  /** Returns the address on which the relay accepts requests. */
  public RelayAddress address() {
    return address;
  }

  /** Registers the host name of a node's container and the port that the node listens on. */
  public void place(String node, String host, int port) {
    request(Stream.of("%s %s %s %s".formatted(Relay.CONTAINER, node, host, port)));
  }

  /** Returns whether a {@linkplain #place registered} port accepts connections. Thread-safe. */
  public boolean isListening(String node) {
    return request(Stream.of(Relay.PROBE + " " + node)).contains("true");
  }

  /** Blocks the connections between two groups of nodes. */
  public void interrupt(Collection<String> one, Collection<String> other) {
    List<RelayRoute> directions = between(one, other);
    impair(directions, new Impairment.Interruption());
    interrupted.addAll(directions);
  }

  /** Returns whether the connections between two nodes are blocked. */
  public boolean isInterrupted(String one, String other) {
    return interrupted.contains(new RelayRoute(one, other));
  }

  /**
   * Delays the connections between two groups of nodes. The delay replaces any partition between
   * the groups.
   */
  public void delay(
      Collection<String> one, Collection<String> other, Duration latency, double loss) {
    List<RelayRoute> directions = between(one, other);
    impair(directions, new Impairment.Delay(latency, loss));
    directions.forEach(interrupted::remove);
  }

  private static List<RelayRoute> between(Collection<String> one, Collection<String> other) {
    return one.stream()
        .flatMap(a ->
            other.stream()
                .filter(b -> !b.equals(a))
                .flatMap(b -> Stream.of(new RelayRoute(a, b), new RelayRoute(b, a))))
        .distinct()
        .toList();
  }

  private void impair(Collection<RelayRoute> routes, Impairment impairment) {
    request(
        routes.stream()
            .map(route ->
                String.join(" ", Relay.IMPAIR, route.from(), route.to(), impairment.text())));
  }

  /** Removes all partitions and delays. */
  public void heal() {
    request(Stream.of(Relay.HEAL));
    interrupted.clear();
  }

  /** Sends requests, and returns the relay's lines, of which the last is its acknowledgment. */
  private List<String> request(Stream<String> lines) {
    try (Socket connection = address.connect()) {
      connection.setSoTimeout(TIMEOUT_MILLIS);
      Lines.write(
          connection.getOutputStream(),
          Stream.concat(lines, Stream.of(Relay.DONE)).collect(Collectors.joining("\n")));
      List<String> answers = new ArrayList<>();
      while (!answers.contains(Relay.DONE)) {
        answers.add(Lines.read(connection.getInputStream()));
      }
      return answers;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot control the relay", e);
    }
  }
}
