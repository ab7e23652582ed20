// SPDX-License-Identifier: Apache-2.0
package detector;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** A failure detector that works, but mixes its rules with the system clock and a UDP socket. */
public final class TangledDetector {
  private final String self;
  private final Map<String, InetSocketAddress> addresses;
  private final Map<String, Long> lastHeard = new TreeMap<>();
  private final DatagramChannel socket;
  private long nextHeartbeat;

  /** Starts the node {@code self}. The map has the addresses of all nodes, including this one. */
  public TangledDetector(String self, Map<String, InetSocketAddress> addresses) throws IOException {
    this.self = self;
    this.addresses = addresses;
    socket = DatagramChannel.open().bind(addresses.get(self));
    socket.configureBlocking(false);
    nextHeartbeat = System.nanoTime() / 1_000_000;
    for (String name : addresses.keySet()) {
      if (!name.equals(self)) {
        lastHeard.put(name, nextHeartbeat);
      }
    }
  }

  /** Sends and receives heartbeats. */
  public void tick() throws IOException {
    long now = System.nanoTime() / 1_000_000;
    if (now >= nextHeartbeat) {
      for (String peer : lastHeard.keySet()) {
        socket.send(UTF_8.encode(self), addresses.get(peer));
      }
      nextHeartbeat = now + 1_000;
    }
    ByteBuffer datagram = ByteBuffer.allocate(256);
    while (socket.receive(datagram.clear()) != null) {
      String sender = UTF_8.decode(datagram.flip()).toString();
      if (lastHeard.containsKey(sender)) {
        lastHeard.put(sender, now);
      }
    }
  }

  /** Returns the peers that seem to have failed. */
  public Set<String> suspects() {
    Set<String> suspects = new TreeSet<>();
    for (Map.Entry<String, Long> peer : lastHeard.entrySet()) {
      if (System.nanoTime() / 1_000_000 - peer.getValue() > 5_000) {
        suspects.add(peer.getKey());
      }
    }
    return suspects;
  }

  /** Runs the node {@code a} or {@code b}, and prints its suspects whenever they change. */
  public static void main(String[] args) throws IOException, InterruptedException {
    Map<String, InetSocketAddress> addresses =
        Map.of(
            "a",
            new InetSocketAddress("localhost", 7101),
            "b",
            new InetSocketAddress("localhost", 7102));
    if (args.length != 1 || !addresses.containsKey(args[0])) {
      throw new IllegalArgumentException("specify the name of the node: a or b");
    }
    TangledDetector detector = new TangledDetector(args[0], addresses);
    String printed = "";
    while (true) {
      detector.tick();
      String status = args[0] + " suspects " + detector.suspects();
      if (!status.equals(printed)) {
        System.out.println(status);
        printed = status;
      }
      Thread.sleep(100);
    }
  }
}
