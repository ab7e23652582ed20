// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.socket;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.Channels;
import org.jspecify.annotations.Nullable;

/**
 * A view of any channel as a connected socket, because the JDK's blocking TLS runs only over
 * sockets.
 */
final class ChannelSocket extends Socket {

  private static final int BUFFER_BYTES = 16 * 1024;

  private final ByteChannel channel;
  private final InputStream in = new BufferedInputStream(new Input(), BUFFER_BYTES);
  private volatile long lastReadNanos = System.nanoTime();

  ChannelSocket(ByteChannel channel) {
    this.channel = channel;
  }

  /** Returns the {@link System#nanoTime} at which bytes last arrived or the socket was created. */
  long lastReadNanos() {
    return lastReadNanos;
  }

  @Override
  public boolean isConnected() {
    return true;
  }

  /** Returns null. The inherited method would allocate a file descriptor just to find that out. */
  @Override
  public @Nullable InetAddress getInetAddress() {
    return null;
  }

  @Override
  public int getPort() {
    return 0;
  }

  @Override
  public InputStream getInputStream() {
    return in;
  }

  @Override
  public OutputStream getOutputStream() {
    return Channels.newOutputStream(channel);
  }

  /** TLS calls this method at the end of the stream. The inherited method would throw. */
  @Override
  public void shutdownInput() {}

  @Override
  public void close() throws IOException {
    try (channel) {
      super.close();
    }
  }

  private final class Input extends InputStream {
    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
      int count = channel.read(ByteBuffer.wrap(bytes, offset, length));
      if (count > 0) {
        lastReadNanos = System.nanoTime();
      }
      return count;
    }
  }
}
