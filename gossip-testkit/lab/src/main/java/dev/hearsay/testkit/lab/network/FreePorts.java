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
 * Finds free TCP ports for servers that start soon, and reserves them until it is closed. They are
 * below the ephemeral ports, so that no outgoing connection takes the port of a stopped node before
 * it restarts.
 *
 * <p>A port is reserved by the UDP port of the same number. So no other network of this machine
 * gets it, whichever process runs it, and the operating system ends the reservation with the
 * process. Programs that ask no {@code FreePorts} may still take the port.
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

  /** Finds ports from {@code lowest} on, below {@code highest}. */
  FreePorts(String host, int lowest, int highest) {
    this.host = host;
    this.lowest = lowest;
    this.highest = highest;
  }

  /**
   * Reserves different free ports, starting at a random one.
   *
   * @throws CommException if there are not enough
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
          "%s has no %s free ports from %s to %s: start fewer nodes"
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

  /** Ends the reservations. */
  @Override
  public synchronized void close() {
    reservations.forEach(DatagramSocket::close);
    reservations.clear();
  }
}
