// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import dev.hearsay.net.BindAddress;

/** The server on which a node accepts connections. */
public sealed interface Listen {

  /**
   * A server that the node runs itself.
   *
   * @param host the address to bind, or {@code 0.0.0.0} for all interfaces
   * @param port the port, or 0 to pick a free port; {@link GrpcComm#bind()} returns the port that
   *     was picked
   */
  record OwnServer(String host, int port) implements Listen {

    /** Checks that the port is in range. */
    public OwnServer {
      if (port < 0 || port > 65_535) {
        throw new IllegalArgumentException(
            "listen port " + port + " is not in the range from 0 to 65535");
      }
    }

    @Override
    public String toString() {
      return BindAddress.text(host, port);
    }
  }

  /**
   * A server that the host application runs. The application adds {@link GrpcComm#service()} to
   * this server. With TLS, the server must present the certificate from {@link
   * TransportSecurity.MutualTls#server()} and request client certificates. After the node closes a
   * link, that link still counts toward the limit on inbound links until the client has read all
   * pending messages or the server closes the connection.
   */
  record SharedServer() implements Listen {}
}
