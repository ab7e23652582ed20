// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.socket;

import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.net.DialOrder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.util.List;

/** The transport named {@code tcp}. The channel of each connection is a {@link SocketChannel}. */
public final class TcpTransport implements StreamTransport {

  /** How long one address of a host may take to respond before the next address is tried. */
  private static final int FALLBACK_MILLIS = 1_500;

  /**
   * The listen address of the node for which the current thread dials. A field cannot hold it,
   * because several nodes may share this transport, or call it through another transport.
   */
  static final ThreadLocal<InetSocketAddress> CALLER = new ThreadLocal<>();

  @Override
  public String name() {
    return "tcp";
  }

  @Override
  public Server listen(Endpoint address) throws IOException {
    return Server.bind(
        new InetSocketAddress(InetAddress.getByName(address.host()), address.port()));
  }

  @Override
  public Connection dial(Endpoint address) throws IOException {
    InetSocketAddress caller = CALLER.get();
    DialOrder order =
        caller == null
            ? DialOrder.AS_RESOLVED
            : new DialOrder(new InetSocketAddress(caller.getHostString(), caller.getPort()));
    List<InetAddress> hosts =
        order.of(InetAddress.getAllByName(address.hostToDial()), address.port());
    for (int i = 0; ; i++) {
      boolean last = i == hosts.size() - 1;
      SocketChannel channel = SocketChannel.open();
      try {
        channel
            .socket()
            .connect(
                new InetSocketAddress(hosts.get(i), address.port()), last ? 0 : FALLBACK_MILLIS);
        return Connection.of(channel);
      } catch (IOException e) {
        channel.close();
        if (last) {
          throw e;
        }
      }
    }
  }
}
