// SPDX-License-Identifier: Apache-2.0
package course.hexagon;

import static org.assertj.core.api.Assertions.assertThatCode;

import course.EndlessLoops;
import detector.NetworkContract;
import detector.adapter.QueueNetwork;
import detector.adapter.UdpNetwork;
import detector.domain.Network;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Checks exercise 10, part 3. Each nested class applies the student's contract to one adapter. */
@ExtendWith(EndlessLoops.class)
class ContractTest {

  static class WithQueues extends NetworkContract {
    private final QueueNetwork network = new QueueNetwork();

    @Override
    protected Network join(String name) {
      return initialized(network).join(name);
    }

    @Override
    protected String await(Supplier<Optional<String>> attempt) {
      return immediately(attempt);
    }
  }

  static class WithUdp extends NetworkContract {
    private final UdpNetwork network = new UdpNetwork(Loopback.addresses());

    @Override
    protected Network join(String name) {
      try {
        return initialized(network).join(name);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    protected String await(Supplier<Optional<String>> attempt) {
      return Loopback.await(attempt);
    }

    @AfterEach
    void closeSockets() throws IOException {
      network.close();
    }
  }

  static class WithVariant extends NetworkContract {
    private final VariantNetwork network = new VariantNetwork();

    @Override
    protected Network join(String name) {
      return initialized(network).join(name);
    }

    @Override
    protected String await(Supplier<Optional<String>> attempt) {
      network.deliver();
      return immediately(attempt);
    }
  }

  private static <T> T initialized(T network) {
    return Objects.requireNonNull(
        network, "call join in a test or in @BeforeEach, not in a field initializer");
  }

  private static String immediately(Supplier<Optional<String>> attempt) {
    return attempt.get().orElseThrow(() -> new AssertionError("no heartbeat arrived"));
  }

  @Test
  void contractAcceptsBothAdaptersAndFindsEveryPlantedBug() throws Exception {
    new StudentCode()
        .assertAvoids(
            NetworkContract.class, "a contract", Technology.SYSTEM_CLOCK, Technology.SLEEP);
    Variant.assertPass(WithQueues.class, "NetworkContract with QueueNetwork");
    Queues.assertDeliver();
    Variant.assertPass(WithUdp.class, "NetworkContract with UdpNetwork");

    Map<String, InetSocketAddress> addresses = Loopback.addresses();
    try (UdpNetwork udp = new UdpNetwork(addresses)) {
      Loopback.assertSpeaksUdp(udp.join("a"), addresses);
    }
    assertThatCode(() -> new DatagramSocket(addresses.get("a")).close())
        .withFailMessage("UdpNetwork.close() leaves a socket open")
        .doesNotThrowAnyException();

    Set<Variant> correct = Set.of(Variant.CORRECT, Variant.REORDERS, Variant.DELAYS);
    Variant.assertDistinguished(
        WithVariant.class,
        "an adapter",
        correct,
        Variant.NETWORK_BUGS,
        "; a test for that is missing, or it does not get its adapters from join");
  }
}
