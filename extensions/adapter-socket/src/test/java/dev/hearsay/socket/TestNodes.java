// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.socket;

import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.provider.TlsCredentials;
import dev.hearsay.socket.Frame.Signal;
import dev.hearsay.socket.StreamTransport.Connection;
import dev.hearsay.testkit.contracts.CommReport;
import dev.hearsay.testkit.contracts.CommStation;
import dev.hearsay.testkit.contracts.EnvelopeOnlyCodec;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Starts nodes and raw clients on the loopback interface, and closes them after a test. */
final class TestNodes implements AutoCloseable {

  static final String HOST = "127.0.0.1";

  private final List<CommStation> stations = new ArrayList<>();
  private final List<Socket> clients = new ArrayList<>();

  interface Dialer {
    Connection dial(Endpoint address) throws IOException;
  }

  /** Returns a TCP transport with a different way to dial. */
  static StreamTransport dialing(Dialer dialer) {
    return new StreamTransport() {
      @Override
      public String name() {
        return "test";
      }

      @Override
      public Server listen(Endpoint address) throws IOException {
        return new TcpTransport().listen(address);
      }

      @Override
      public Connection dial(Endpoint address) throws IOException {
        return dialer.dial(address);
      }
    };
  }

  /** Returns a TCP transport for which every host name resolves to the loopback address. */
  static StreamTransport resolvingToLoopback() {
    return dialing(address -> new TcpTransport().dial(Endpoint.of(HOST, address.port())));
  }

  /** Starts a TCP node without TLS. */
  CommStation start(Consumer<StreamSettings.Builder> change) {
    return start(new TcpTransport(), null, change);
  }

  CommStation start(
      StreamTransport transport,
      @Nullable TlsCredentials tls,
      Consumer<StreamSettings.Builder> change) {
    StreamComm comm =
        new StreamComm(
            transport, HOST, 0, tls, new EnvelopeOnlyCodec(), transport.settings().with(change));
    stations.add(CommStation.of(comm, () -> Endpoint.of(HOST, comm.port())).start());
    return stations.getLast();
  }

  Socket connect(CommStation server) throws IOException {
    clients.add(new Socket(InetAddress.getLoopbackAddress(), server.endpoint().port()));
    return clients.getLast();
  }

  /** Opens the first inbound link of a node without TLS. */
  Socket openLink(CommStation server) throws IOException {
    Socket socket = connect(server);
    FrameStream stream = new FrameStream(socket);
    stream.write(Signal.OPEN);
    stream.flush();
    stream.readResponse();
    server.recorder().awaitInbound();
    return socket;
  }

  static CommReport.Refused awaitRefused(CommStation server) {
    return server.recorder().await(CommReport.Refused.class, _ -> true);
  }

  @Override
  public void close() throws IOException {
    stations.forEach(station -> station.comm().close());
    for (Socket client : clients) {
      client.close();
    }
    stations.forEach(station -> station.recorder().assertOrderly());
  }
}
