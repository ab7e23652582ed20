// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.loop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.port.Scheduler;
import dev.hearsay.testkit.contracts.SchedulerContract;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class SystemSchedulerTest extends SchedulerContract {

  private final SystemScheduler system = new SystemScheduler();

  @AfterEach
  void close() {
    system.close();
  }

  @Override
  protected Scheduler<String> scheduler(Consumer<? super String> sink) {
    return system.into(sink);
  }

  @Override
  protected Duration elapsed() {
    return Duration.ofNanos(new SystemTime().get().elapsedNanos());
  }

  @Test
  void errorOfASinkIsReportedToItsOwner() {
    Error error = new OutOfMemoryError("planted");
    CompletableFuture<Throwable> reported = new CompletableFuture<>();
    Consumer<String> sink =
        timer -> {
          throw error;
        };

    system.into(sink, reported::complete).schedule(Duration.ZERO, "timer");

    assertThat(reported).succeedsWithin(Duration.ofSeconds(20)).isSameAs(error);
  }
}
