// SPDX-License-Identifier: Apache-2.0
package detector.adapter;

import detector.domain.Network;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Map;

/** A network of UDP sockets. A heartbeat is a datagram that contains the sender's name in UTF-8. */
public final class UdpNetwork implements AutoCloseable {

  /** Takes the addresses of all nodes. */
  public UdpNetwork(Map<String, InetSocketAddress> addresses) {
    // TODO exercise 10, part 3
  }

  /** Opens the socket of the node with this name, and returns its connection to the other nodes. */
  public Network join(String name) throws IOException {
    throw new UnsupportedOperationException("TODO exercise 10, part 3");
  }

  /** Closes all sockets that {@link #join} has opened. */
  @Override
  public void close() throws IOException {
    // TODO exercise 10, part 3
  }
}
