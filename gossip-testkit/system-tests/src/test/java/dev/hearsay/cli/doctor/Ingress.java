// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.cli.doctor;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Passes connections through to a loopback port, and records their TLS server names (SNI). */
final class Ingress implements AutoCloseable {
  private static final int HANDSHAKE_RECORD = 22;
  private static final int RECORD_HEADER_BYTES = 5;

  /** The handshake header, the version, and the random value. */
  private static final int FIXED_HELLO_BYTES = 38;

  private final ServerSocket listening;
  private final int target;
  private final Set<String> names = ConcurrentHashMap.newKeySet();

  Ingress(InetAddress address, int target) throws IOException {
    this.listening = new ServerSocket(0, 50, address);
    this.target = target;
    Thread.ofVirtual().start(this::accept);
  }

  int port() {
    return listening.getLocalPort();
  }

  /** Returns the names so far, with an empty string for a TLS client that sent none. */
  Set<String> serverNames() {
    return names;
  }

  private void accept() {
    try {
      while (true) {
        Socket client = listening.accept();
        Thread.ofVirtual().start(() -> serve(client));
      }
    } catch (IOException closed) {
      // The test has ended.
    }
  }

  private void serve(Socket client) {
    try (client;
        Socket server = new Socket(InetAddress.getLoopbackAddress(), target)) {
      byte[] header = client.getInputStream().readNBytes(RECORD_HEADER_BYTES);
      server.getOutputStream().write(header);
      if (header.length == RECORD_HEADER_BYTES && header[0] == HANDSHAKE_RECORD) {
        byte[] hello = client.getInputStream().readNBytes(ByteBuffer.wrap(header).getChar(3));
        names.add(serverName(ByteBuffer.wrap(hello)));
        server.getOutputStream().write(hello);
      }
      Thread.ofVirtual().start(() -> copy(client, server));
      copy(server, client);
    } catch (IOException closed) {
      // One side has ended the connection.
    }
  }

  /** Reads a ClientHello (RFC 8446, section 4.1.2). */
  private static String serverName(ByteBuffer hello) {
    skip(hello, FIXED_HELLO_BYTES);
    skip(hello, hello.get()); // Session ID.
    skip(hello, hello.getChar()); // Cipher suites.
    skip(hello, hello.get()); // Compression methods.
    skip(hello, Short.BYTES); // Length of the extensions.
    while (hello.hasRemaining()) {
      int type = hello.getChar();
      byte[] extension = new byte[hello.getChar()];
      hello.get(extension);
      if (type == 0) { // Two lengths and a type precede the name.
        return new String(extension, 5, extension.length - 5, StandardCharsets.US_ASCII);
      }
    }
    return "";
  }

  private static void skip(ByteBuffer buffer, int bytes) {
    buffer.position(buffer.position() + bytes);
  }

  private static void copy(Socket from, Socket to) {
    try {
      from.getInputStream().transferTo(to.getOutputStream());
      to.shutdownOutput();
    } catch (IOException closed) {
      // One side has ended the connection.
    }
  }

  @Override
  public void close() throws IOException {
    listening.close();
  }
}
