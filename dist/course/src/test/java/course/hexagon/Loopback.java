// SPDX-License-Identifier: Apache-2.0
package course.hexagon;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import detector.domain.Network;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** UDP on the loopback interface. */
final class Loopback {
  private static final Duration TIMEOUT = Duration.ofSeconds(3);
  private static final Duration PROMPTLY = Duration.ofMillis(100);

  private Loopback() {}

  /** Returns an unused address for each of the nodes "a", "b" and "c". */
  static Map<String, InetSocketAddress> addresses() {
    InetAddress host = InetAddress.getLoopbackAddress();
    try (DatagramSocket a = new DatagramSocket(0, host);
        DatagramSocket b = new DatagramSocket(0, host);
        DatagramSocket c = new DatagramSocket(0, host)) {
      return Map.of(
          "a", new InetSocketAddress(host, a.getLocalPort()),
          "b", new InetSocketAddress(host, b.getLocalPort()),
          "c", new InetSocketAddress(host, c.getLocalPort()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Repeats an attempt to receive a heartbeat until it succeeds or the timeout expires. */
  static String await(Supplier<Optional<String>> attempt) {
    long start = System.nanoTime();
    Optional<String> sender = attempt.get();
    while (sender.isEmpty() && System.nanoTime() - start < TIMEOUT.toNanos()) {
      Thread.onSpinWait();
      sender = attempt.get();
    }
    return sender.orElseThrow(() -> new AssertionError("no heartbeat arrived over UDP"));
  }

  /**
   * Asserts that node "a" can exchange heartbeats with a plain socket, as the tangled code does.
   */
  static void assertSpeaksUdp(Network a, Map<String, InetSocketAddress> addresses)
      throws IOException {
    try (DatagramSocket b = new DatagramSocket(addresses.get("b"))) {
      b.setSoTimeout((int) TIMEOUT.toMillis());
      Ports.send(a, "b");
      DatagramPacket datagram = new DatagramPacket(new byte[256], 256);
      b.receive(datagram);
      assertThat(new String(datagram.getData(), 0, datagram.getLength(), UTF_8))
          .as("the content of a datagram from a")
          .isEqualTo("a");

      b.send(new DatagramPacket("b".getBytes(UTF_8), 1, addresses.get("a")));
      assertThat(await(() -> Ports.receive(a))).as("the sender of a datagram").isEqualTo("b");
      // Several attempts, because a busy machine can delay any single one.
      assertThat(IntStream.range(0, 10).anyMatch(attempt -> returnsPromptly(a)))
          .withFailMessage("the UDP adapter blocks if no heartbeat has arrived")
          .isTrue();
    } catch (SocketTimeoutException e) {
      throw new AssertionError(
          "a sent a heartbeat to b, but no UDP datagram reached b's address", e);
    }
  }

  private static boolean returnsPromptly(Network network) {
    long start = System.nanoTime();
    return Ports.receive(network).isEmpty() && System.nanoTime() - start < PROMPTLY.toNanos();
  }
}
