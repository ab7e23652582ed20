// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.examples.tls;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.message.Envelope;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import javax.net.ssl.SSLSocket;

/** A client with a valid certificate that can send any frame and any bytes. */
final class RawTlsClient implements AutoCloseable {

  private final SSLSocket socket;
  private final FrameStream stream;

  /** Connects and makes the TLS handshake, but sends no frame. */
  RawTlsClient(TlsSettings settings, Endpoint server) throws IOException {
    TlsContext context = new TlsContext(settings.files(), settings.versions());
    socket = context.clientSocket(new Socket(server.host(), server.port()), server);
    socket.startHandshake();
    stream =
        new FrameStream(
            socket.getInputStream(),
            socket.getOutputStream(),
            context.linkInfo(socket),
            TlsNodes.CODEC);
  }

  /** Connects and opens a link. */
  static RawTlsClient withLink(TlsSettings settings, Endpoint server) throws IOException {
    RawTlsClient client = new RawTlsClient(settings, server);
    client.send(new TlsFrame.Open());
    client.receive();
    return client;
  }

  void send(TlsFrame frame) throws IOException {
    stream.send(frame);
  }

  void sendMessage(int payloadBytes) throws IOException {
    send(new TlsFrame.Message(Envelope.unsigned(Bytes.wrap(new byte[payloadBytes]))));
  }

  void sendBytes(int... bytes) throws IOException {
    OutputStream out = socket.getOutputStream();
    byte[] array = new byte[bytes.length];
    for (int i = 0; i < bytes.length; i++) {
      array[i] = (byte) bytes[i];
    }
    out.write(array);
    out.flush();
  }

  TlsFrame receive() throws IOException {
    return stream.receive(0);
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
