// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.examples.tls;

import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.port.MessageCodec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLSocket;

/**
 * A socket that {@link #connect} or {@link #accept} turns into a TLS connection. It closes
 * automatically unless the connection is {@link #established} in time.
 *
 * <p>Any thread may close the socket. Doing so unblocks all calls that are waiting for the remote
 * side.
 */
final class TlsSocket implements AutoCloseable {

  private final Socket socket;
  private final TlsContext context;
  private final MessageCodec codec;
  private final Duration timeout;
  private final CompletableFuture<Void> establishment = new CompletableFuture<>();

  /**
   * Wraps a socket and starts the timeout for establishing the connection.
   *
   * @param socket a socket that is either not connected yet or was accepted by a server
   */
  TlsSocket(Socket socket, TlsContext context, MessageCodec codec, Duration timeout) {
    this.socket = socket;
    this.context = context;
    this.codec = codec;
    this.timeout = timeout;
    var ignored =
        establishment
            .orTimeout(timeout.toNanos(), TimeUnit.NANOSECONDS)
            .exceptionally(ignored2 -> {
              close();
              return null;
            });
  }

  /** Connects to a server and performs the TLS handshake. */
  FrameStream connect(Endpoint endpoint) throws IOException {
    if (!endpoint.isDialable()) {
      throw new IOException("'" + endpoint + "' is not host:port with a port from 1 to 65535");
    }
    socket.connect(new InetSocketAddress(endpoint.host(), endpoint.port()));
    return handshake(context.clientSocket(socket, endpoint));
  }

  /** Performs the TLS handshake with a connected client. */
  FrameStream accept() throws IOException {
    return handshake(context.serverSocket(socket));
  }

  private FrameStream handshake(SSLSocket tls) throws IOException {
    socket.setTcpNoDelay(true);
    socket.setKeepAlive(true);
    tls.startHandshake();
    return new FrameStream(
        tls.getInputStream(), tls.getOutputStream(), context.linkInfo(tls), codec);
  }

  /** Cancels the timeout. From then on, the connection may be idle. */
  void established() {
    establishment.complete(null);
  }

  /** Closes the socket after {@code delay}. */
  void closeAfter(Duration delay) {
    CompletableFuture.delayedExecutor(delay.toNanos(), TimeUnit.NANOSECONDS, Runnable::run)
        .execute(this::close);
  }

  /**
   * Closes the underlying socket directly. Closing the TLS layer would block if a thread is stuck
   * writing to a peer that does not read.
   */
  @Override
  public void close() {
    establishment.complete(null);
    try {
      socket.close();
    } catch (IOException e) {
      throw new UncheckedIOException("a socket cannot be closed", e);
    }
  }

  /** Explains why an operation on this socket or its stream failed. */
  String explain(IOException failure) {
    if (establishment.isCompletedExceptionally()) {
      return "timeout after " + timeout.toMillis() + " ms";
    }
    return message(failure);
  }

  /** Returns an exception's message, or its class name if it has no message. */
  static String message(IOException failure) {
    String message =
        Objects.requireNonNullElse(failure.getMessage(), failure.getClass().getSimpleName());
    return failure instanceof UnknownHostException ? "unknown host " + message : message;
  }
}
