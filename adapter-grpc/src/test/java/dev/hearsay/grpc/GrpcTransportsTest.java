// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.net.DialOrder;
import io.grpc.NameResolver;
import io.grpc.Status;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

/** A thread may still be opening a call while the transports are being closed. */
class GrpcTransportsTest {

  private final GrpcTransports transports = new GrpcTransports(1);

  @Test
  void lookupFailsWithAStatusOnceTheTransportsAreClosed() {
    CompletableFuture<Status> result = new CompletableFuture<>();
    transports.close();

    new EndpointResolver(
            Endpoint.of("localhost", 1),
            HttpsProxy.at(""),
            transports,
            Duration.ZERO,
            DialOrder.AS_RESOLVED)
        .start(
            new NameResolver.Listener2() {
              @Override
              public void onResult(NameResolver.ResolutionResult found) {
                result.complete(Status.OK);
              }

              @Override
              public void onError(Status status) {
                result.complete(status);
              }
            });

    assertThat(result).isCompletedWithValue(GrpcTransports.CLOSED);
  }

  @Test
  void eventLoopsRunUntilTheBlockingTasksHaveFinished() {
    CompletableFuture<Boolean> loopsAreStopping = new CompletableFuture<>();
    CompletableFuture<Void> started = new CompletableFuture<>();
    transports
        .blocking()
        .execute(() -> {
          started.complete(null);
          try {
            new Semaphore(0).acquire();
          } catch (InterruptedException closing) {
            loopsAreStopping.complete(transports.eventLoops().isShuttingDown());
          }
        });
    started.join();

    transports.close();

    assertThat(loopsAreStopping).isCompletedWithValue(false);
  }
}
