// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.socket;

import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.provider.ConfiguredNode;
import dev.hearsay.domain.provider.TransportAdapter;
import dev.hearsay.domain.provider.TransportProvider;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.ByteChannel;
import java.nio.channels.SocketChannel;

/**
 * A transport that only carries bytes. Implement {@link #name}, {@link #listen} and {@link #dial}.
 * {@link StreamComm} adds mutual TLS between the nodes, message framing, flow control, limits,
 * timeouts and pings.
 *
 * <p>One instance can serve several nodes, and its methods are called concurrently. They may block.
 */
public interface StreamTransport extends TransportProvider {

  /**
   * Starts listening. If {@link Server#accept} fails several times in a row, the node closes that
   * server and calls this method again with the same address, until a call succeeds. A socket from
   * {@link Server#bind} is kept for as long as it is open.
   *
   * @param address the local host and port. The port is never 0: for a node that can use any free
   *     port, this method is called with random ports until a call succeeds
   * @throws IOException if the address is in use or cannot be used
   */
  Server listen(Endpoint address) throws IOException;

  /**
   * Connects to another node. The method needs no timeout, because the calling thread is
   * interrupted when the dial has taken too long.
   *
   * <p>The method must return without waiting for the server to read from the connection, so it
   * cannot complete a handshake that the server begins only on its first read.
   *
   * @param address a dialable endpoint
   * @throws IOException if the node cannot be reached
   */
  Connection dial(Endpoint address) throws IOException;

  /** Returns the limits and timeouts. The node's configuration sets the maximum message size. */
  default StreamSettings settings() {
    return StreamSettings.defaults();
  }

  @Override
  default TransportAdapter create(ConfiguredNode node) {
    StreamComm comm =
        new StreamComm(
            this,
            node.listenHost(),
            node.listenPort(),
            node.tls().orElse(null),
            node.codec(),
            settings().with(values -> values.messageBytes = node.maxMessageBytes()));
    return TransportAdapter.of(comm, comm::port);
  }

  /** A source of inbound connections. */
  interface Server extends Closeable {

    /**
     * Waits for the next connection. Return it without waiting for the remote side to send
     * anything, so that one slow client cannot delay the others.
     *
     * @throws IOException if the server is closed, or if this connection cannot be accepted
     */
    Connection accept() throws IOException;

    /** Frees the address and makes {@link #accept} throw. Open connections are not affected. */
    @Override
    void close() throws IOException;

    /**
     * Listens on a TCP address or a Unix domain socket address. The file of a Unix domain socket is
     * deleted when the server is closed. If a crashed process left the file behind, it is replaced.
     */
    static Server bind(SocketAddress address) throws IOException {
      return ChannelServer.bind(address);
    }
  }

  /**
   * A reliable, ordered byte stream in both directions.
   *
   * @param bytes a blocking channel. One thread reads while another thread writes. A third thread
   *     closes the channel, which must make blocked reads and writes return or throw. A read or
   *     write may transfer only part of its buffer, but at least one byte, and must advance the
   *     buffer by exactly that count. After the remote side has closed its channel, reads return
   *     the remaining bytes and then -1
   * @param remoteAddress the remote side, as {@code host:port} if it has such an address. It is
   *     used in log messages and to limit the connections from one host
   */
  record Connection(ByteChannel bytes, String remoteAddress) {

    /** Wraps a connected TCP or Unix domain socket, or closes the socket if it is unusable. */
    public static Connection of(SocketChannel socket) throws IOException {
      try {
        if (!(socket.getRemoteAddress() instanceof InetSocketAddress remote)) {
          return new Connection(socket, "local");
        }
        socket.setOption(StandardSocketOptions.TCP_NODELAY, true);
        String host = remote.getAddress().getHostAddress();
        return new Connection(socket, Endpoint.of(host, remote.getPort()).text());
      } catch (IOException e) {
        socket.close();
        throw e;
      }
    }
  }
}
