// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DialOrderTest {
  private final SilentAddresses silent = new SilentAddresses();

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

    assertThat(order.of(addresses(resolved), 7051, silent)).isEqualTo(sockets(expected));
  }

  @Test
  void silentAddressesComeAfterTheOthersButBeforeTheNodesOwn() {
    DialOrder order = new DialOrder(new InetSocketAddress("192.0.2.1", 7051));
    sockets("192.0.2.3 192.0.2.2 192.0.2.1").forEach(silent::timedOut);

    assertThat(order.of(addresses("192.0.2.1 192.0.2.2 192.0.2.4 192.0.2.3"), 7051, silent))
        .isEqualTo(sockets("192.0.2.4 192.0.2.3 192.0.2.2 192.0.2.1"));
  }

  @Test
  void addressThatTimesOutAgainMovesToTheEndUntilItAnswers() {
    InetAddress[] resolved = addresses("192.0.2.1 192.0.2.2");
    sockets("192.0.2.1 192.0.2.2 192.0.2.1").forEach(silent::timedOut);
    assertThat(DialOrder.AS_RESOLVED.of(resolved, 7051, silent))
        .isEqualTo(sockets("192.0.2.2 192.0.2.1"));

    sockets("192.0.2.1").forEach(silent::answered);

    assertThat(DialOrder.AS_RESOLVED.of(resolved, 7051, silent))
        .isEqualTo(sockets("192.0.2.1 192.0.2.2"));
  }

  @Test
  void oldestSilentAddressIsForgottenAtTheLimit() {
    for (int port = 0; port <= SilentAddresses.MAX_ADDRESSES; port++) {
      silent.timedOut(new InetSocketAddress("192.0.2.1", port));
    }

    assertThat(silent.rankOf(new InetSocketAddress("192.0.2.1", 0))).isZero();
    assertThat(silent.rankOf(new InetSocketAddress("192.0.2.1", 1))).isPositive();
  }

  @ParameterizedTest
  @CsvSource({"1, 3000", "2, 1500", "3, 1000", "4, 1000", "12, 1000"})
  void addressGetsAnEqualShareButAtLeastAThird(int addresses, long millis) {
    assertThat(DialOrder.shareOf(Duration.ofSeconds(3), addresses)).hasMillis(millis);
  }

  private static List<InetSocketAddress> sockets(String literals) {
    return Stream.of(addresses(literals)).map(host -> new InetSocketAddress(host, 7051)).toList();
  }

  private static InetAddress[] addresses(String literals) {
    return Stream.of(literals.split(" "))
        .map(literal -> new InetSocketAddress(literal, 0).getAddress())
        .toArray(InetAddress[]::new);
  }
}
