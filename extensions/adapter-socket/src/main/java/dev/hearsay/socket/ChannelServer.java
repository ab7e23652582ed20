// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.socket;

import dev.hearsay.net.BindAddress;
import dev.hearsay.socket.StreamTransport.Connection;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;

/** A server on a TCP socket or a Unix domain socket. */
record ChannelServer(ServerSocketChannel channel, SocketAddress address)
    implements StreamTransport.Server {

  /** The JDK's default of 50 is too small for the moment when a node rejoins a large network. */
  private static final int BACKLOG = 1024;

  /**
   * A failure that leaves the socket usable, such as too many open files. Replacing the socket
   * would not help, and would refuse the clients that are waiting.
   */
  static final class StillListeningException extends IOException {
    private static final long serialVersionUID = 1L;

    StillListeningException(IOException cause) {
      super(cause.getMessage(), cause);
    }
  }

  static ChannelServer bind(SocketAddress address) throws IOException {
    ServerSocketChannel channel;
    if (address instanceof UnixDomainSocketAddress unix) {
      deleteIfAbandoned(unix);
      channel = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    } else {
      channel = ServerSocketChannel.open();
    }
    try {
      SocketAddress local = address instanceof InetSocketAddress ip ? BindAddress.of(ip) : address;
      return new ChannelServer(channel.bind(local, BACKLOG), address);
    } catch (IOException | RuntimeException e) {
      channel.close();
      throw e;
    }
  }

  /** Deletes a socket file on which nothing is listening. Regular files are never deleted. */
  private static void deleteIfAbandoned(UnixDomainSocketAddress address) throws IOException {
    Path file = address.getPath();
    if (Files.exists(file)
        && Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS)
            .isOther()) {
      try {
        SocketChannel.open(address).close();
      } catch (ConnectException abandoned) {
        Files.deleteIfExists(file);
      }
    }
  }

  @Override
  public Connection accept() throws IOException {
    try {
      return Connection.of(channel.accept());
    } catch (IOException e) {
      throw channel.isOpen() ? new StillListeningException(e) : e;
    }
  }

  @Override
  public void close() throws IOException {
    boolean wasOpen = channel.isOpen();
    channel.close();
    if (wasOpen && address instanceof UnixDomainSocketAddress unix) {
      Files.deleteIfExists(unix.getPath());
    }
  }
}
