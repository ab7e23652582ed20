// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DialOrderTest {
  @ParameterizedTest
  @CsvSource({
    "192.0.2.1, 7051, 192.0.2.1 192.0.2.3 192.0.2.2, 192.0.2.3 192.0.2.2 192.0.2.1",
    "192.0.2.1, 7051, 192.0.2.3 192.0.2.2 192.0.2.1, 192.0.2.3 192.0.2.2 192.0.2.1",
    "192.0.2.1, 7051, 2001:db8::1 192.0.2.1 192.0.2.2, 2001:db8::1 192.0.2.2 192.0.2.1",
    "192.0.2.1, 7051, 192.0.2.1, 192.0.2.1",
    "192.0.2.1, 7051, 192.0.2.3 192.0.2.2, 192.0.2.3 192.0.2.2",
    "192.0.2.1, 8051, 192.0.2.1 192.0.2.2, 192.0.2.1 192.0.2.2",
    "0.0.0.0, 7051, 127.0.0.1 203.0.113.77, 203.0.113.77 127.0.0.1",
    "0.0.0.0, 0, 127.0.0.1 203.0.113.77, 203.0.113.77 127.0.0.1"
  })
  void ownAddressIsLastAndOthersKeepTheirOrder(
      String host, int port, String resolved, String expected) {
    DialOrder order = new DialOrder(new InetSocketAddress(host, port));

    assertThat(order.of(addresses(resolved), 7051)).containsExactly(addresses(expected));
  }

  private static InetAddress[] addresses(String literals) {
    return Stream.of(literals.split(" "))
        .map(literal -> new InetSocketAddress(literal, 0).getAddress())
        .toArray(InetAddress[]::new);
  }
}
