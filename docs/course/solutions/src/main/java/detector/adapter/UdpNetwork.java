// SPDX-License-Identifier: Apache-2.0
package detector.adapter;

import static java.nio.charset.StandardCharsets.UTF_8;

import detector.domain.Network;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A network of UDP sockets. A heartbeat is a datagram that contains the sender's name in UTF-8. */
public final class UdpNetwork implements AutoCloseable {
  private static final int MAX_NAME_BYTES = 256;

  private final Map<String, InetSocketAddress> addresses;
  private final List<DatagramChannel> sockets = new ArrayList<>();

  /** Takes the addresses of all nodes. */
  public UdpNetwork(Map<String, InetSocketAddress> addresses) {
    this.addresses = Map.copyOf(addresses);
  }

  /** Opens the socket of the node with this name, and returns its connection to the other nodes. */
  public Network join(String name) throws IOException {
    DatagramChannel socket = DatagramChannel.open();
    sockets.add(socket);
    socket.bind(addresses.get(name)).configureBlocking(false);
    return new Network() {
      @Override
      public void send(String peer) {
        try {
          socket.send(UTF_8.encode(name), addresses.get(peer));
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
      }

      @Override
      public Optional<String> receive() {
        ByteBuffer datagram = ByteBuffer.allocate(MAX_NAME_BYTES);
        try {
          return socket.receive(datagram) == null
              ? Optional.empty()
              : Optional.of(UTF_8.decode(datagram.flip()).toString());
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
      }
    };
  }

  /** Closes all sockets that {@link #join} has opened. */
  @Override
  public void close() throws IOException {
    for (DatagramChannel socket : sockets) {
      socket.close();
    }
  }
}
