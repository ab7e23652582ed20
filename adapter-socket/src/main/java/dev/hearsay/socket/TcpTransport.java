// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.socket;

import dev.hearsay.domain.id.Endpoint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;

/** The transport named {@code tcp}. The channel of each connection is a {@link SocketChannel}. */
public final class TcpTransport implements StreamTransport {

  /** How long one address of a host may take to respond before the next address is tried. */
  private static final int FALLBACK_MILLIS = 1_500;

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
    InetAddress[] hosts = InetAddress.getAllByName(address.host());
    for (int i = 0; ; i++) {
      boolean last = i == hosts.length - 1;
      SocketChannel channel = SocketChannel.open();
      try {
        channel
            .socket()
            .connect(new InetSocketAddress(hosts[i], address.port()), last ? 0 : FALLBACK_MILLIS);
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
