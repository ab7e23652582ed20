// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.network;

import dev.hearsay.domain.port.CommException;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Finds free TCP ports for servers that are about to start, and reserves the ports until this
 * instance is closed. The ports are below the ephemeral range, so an outgoing connection cannot
 * take a stopped node's port before the node restarts.
 *
 * <p>A port is reserved by binding the UDP port with the same number. Other Hearsay networks on the
 * machine, even those in other processes, then fail to bind that UDP port and choose a different
 * number. The operating system releases the reservation when the process exits. Programs that do
 * not use {@code FreePorts} can still take the TCP port.
 */
public final class FreePorts implements AutoCloseable {
  private static final int LOWEST = 20_000;
  private static final int HIGHEST = 32_000;

  private final String host;
  private final int lowest;
  private final int highest;
  private final List<DatagramSocket> reservations = new ArrayList<>();

  public FreePorts(String host) {
    this(host, LOWEST, HIGHEST);
  }

  /**
   * Creates an instance that finds ports from {@code lowest} (inclusive) to {@code highest}
   * (exclusive).
   */
  FreePorts(String host, int lowest, int highest) {
    this.host = host;
    this.lowest = lowest;
    this.highest = highest;
  }

  /**
   * Reserves {@code count} distinct free ports, starting the search at a random port.
   *
   * @throws CommException if there are not enough free ports
   */
  public synchronized List<Integer> take(int count) {
    List<Integer> found = new ArrayList<>();
    int span = highest - lowest;
    int offset = ThreadLocalRandom.current().nextInt(span);
    for (int i = 0; i < span && found.size() < count; i++) {
      int port = lowest + (offset + i) % span;
      if (reserve(port)) {
        found.add(port);
      }
    }
    if (found.size() < count) {
      throw new CommException(
          "%s does not have %s free ports from %s to %s: start fewer nodes"
              .formatted(host, count, lowest, highest),
          new IOException("ports in use"));
    }
    return found;
  }

  private boolean reserve(int port) {
    InetSocketAddress address = new InetSocketAddress(host, port);
    DatagramSocket reservation;
    try {
      reservation = new DatagramSocket(address);
    } catch (SocketException taken) {
      return false;
    }
    if (isFree(address)) {
      reservations.add(reservation);
      return true;
    }
    reservation.close();
    return false;
  }

  private static boolean isFree(InetSocketAddress address) {
    try (ServerSocket probe = new ServerSocket()) {
      probe.bind(address);
      return true;
    } catch (IOException taken) {
      return false;
    }
  }

  /** Releases all reservations. */
  @Override
  public synchronized void close() {
    reservations.forEach(DatagramSocket::close);
    reservations.clear();
  }
}
