// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.config.OrderingService.Orderer;
import dev.hearsay.domain.event.DeliveryEnd;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.port.OrdererClient;
import dev.hearsay.domain.port.OrdererListener;
import dev.hearsay.domain.port.TlsFailure;
import dev.hearsay.pki.TestAuthority;
import dev.hearsay.testkit.contracts.OrdererClientContract;
import dev.hearsay.testkit.contracts.OrdererStation;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Blocks are fetched over mutual TLS on the loopback interface. */
class GrpcOrdererClientContractTest extends OrdererClientContract {

  @TempDir private static Path folder;

  @AutoClose
  private final TestOrderers orderers = new TestOrderers(new TestAuthority(folder, "authority"));

  @Override
  protected OrdererClient newClient() {
    // Long enough for a busy machine. A silent connection is suspected after an eighth of it.
    GrpcOrdererSettings settings = orderers.settings(Duration.ofSeconds(12));
    return orderers.client(settings, UnaryOperator.identity(), InstantSource.system());
  }

  @Override
  protected OrdererStation newStation() {
    return orderers.start();
  }

  @Override
  protected Orderer nobody() {
    return new Orderer(Endpoint.of(TestNodes.HOST, 1), orderers.tlsRoots());
  }

  @Test
  void progressOfALargeBlockIsReported() {
    OrdererStation station = newStation();
    long first = station.height();
    int size = station.order(4 << 20).length();
    AtomicLong progress = new AtomicLong();
    CompletableFuture<Long> atArrival = new CompletableFuture<>();
    try (OrdererClient client = newClient()) {
      client.start(
          new OrdererListener() {
            @Override
            public void receiving(long delivery, int bytes) {
              progress.addAndGet(bytes);
            }

            @Override
            public void received(long delivery, Bytes block) {
              atArrival.complete(progress.get());
            }

            @Override
            public void ended(long delivery, DeliveryEnd cause, String detail) {}

            @Override
            public void tlsFailed(long delivery, TlsFailure cause) {}

            @Override
            public void probed(long delivery, ProbeResult finding) {}
          });

      client.deliver(
          1,
          station.orderer(),
          OrdererClient.DeliverRequest.from(CHANNEL, first, OrdererClient.Content.BLOCKS));
      client.request(1, 1);

      assertThat(atArrival.orTimeout(20, TimeUnit.SECONDS).join())
          .isBetween(size * 9L / 10, size * 11L / 10);
    }
  }
}
