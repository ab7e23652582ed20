// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.hearsay.domain.port.CommException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;

class FreePortsTest {
  private static final String HOST = "127.0.0.1";

  @Test
  void reservedPortIsFreeForItsServerAndForNoOtherNetwork() throws IOException {
    int port;
    try (FreePorts network = new FreePorts(HOST)) {
      port = network.take(1).getFirst();

      new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
      assertNoneIn(port);
    }
    try (FreePorts later = new FreePorts(HOST, port, port + 1)) {
      assertThat(later.take(1)).containsExactly(port);
    }
  }

  @Test
  void portOfAServerIsNotFree() throws IOException {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      assertNoneIn(server.getLocalPort());
    }
  }

  private static void assertNoneIn(int port) {
    try (FreePorts other = new FreePorts(HOST, port, port + 1)) {
      assertThatExceptionOfType(CommException.class)
          .isThrownBy(() -> other.take(1))
          .withMessageContaining("does not have 1 free ports");
    }
  }
}
