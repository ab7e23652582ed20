// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

final class ServingCheckTest {

  @Test
  void nodeIsHealthyWhileItAcceptsConnections() throws IOException {
    Map<String, String> environment;
    try (ServerSocket node = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      environment = Map.of("CORE_PEER_LISTENADDRESS", "0.0.0.0:" + node.getLocalPort());

      assertThat(ServingCheck.serves(environment)).isTrue();
    }

    assertThat(ServingCheck.serves(environment)).isFalse();
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "needs several loopback addresses")
  void nodeMayListenAtItsOwnAddressOnly() throws IOException {
    InetAddress own = InetAddress.getByName("127.0.0.2");
    try (ServerSocket node = new ServerSocket(0, 1, own)) {
      String address = "127.0.0.2:" + node.getLocalPort();

      assertThat(ServingCheck.serves(Map.of("CORE_PEER_LISTENADDRESS", address))).isTrue();
    }
  }

  @Test
  void emptyVariableIsTreatedAsUnset() {
    assertThat(ServingCheck.addressIn(Map.of("CORE_PEER_LISTENADDRESS", "")))
        .isEqualTo("0.0.0.0:7051");
  }
}
