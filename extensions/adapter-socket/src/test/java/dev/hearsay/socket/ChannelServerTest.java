// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.socket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.hearsay.socket.StreamTransport.Server;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server manages the file of a Unix domain socket. */
class ChannelServerTest {

  private final UnixDomainSocketAddress address;

  ChannelServerTest(@TempDir Path directory) {
    address = UnixDomainSocketAddress.of(directory.resolve("s"));
  }

  @Test
  void fileOfACrashedProcessIsReplacedAndClosingDeletesIt() throws IOException {
    ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(address).close();
    assertThat(address.getPath()).exists();

    Server.bind(address).close();

    assertThat(address.getPath()).doesNotExist();
  }

  @Test
  void fileOfARunningServerIsKept() throws IOException {
    try (Server _ = Server.bind(address)) {
      assertThatIOException().isThrownBy(() -> Server.bind(address));

      SocketChannel.open(address).close();
    }
  }

  @Test
  void regularFileIsKept() throws IOException {
    Files.writeString(address.getPath(), "data");

    assertThatIOException().isThrownBy(() -> Server.bind(address));

    assertThat(address.getPath()).hasContent("data");
  }
}
