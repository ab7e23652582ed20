// SPDX-License-Identifier: Apache-2.0
package com.example;

import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.socket.StreamTransport;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;

public final class UnixTransport implements StreamTransport {
  @Override
  public String name() {
    return "unix";
  }

  @Override
  public Server listen(Endpoint address) throws IOException {
    return Server.bind(file(address));
  }

  @Override
  public Connection dial(Endpoint address) throws IOException {
    return Connection.of(SocketChannel.open(file(address)));
  }

  private static UnixDomainSocketAddress file(Endpoint address) {
    return UnixDomainSocketAddress.of("/tmp/hearsay-" + address.port() + ".sock");
  }
}
