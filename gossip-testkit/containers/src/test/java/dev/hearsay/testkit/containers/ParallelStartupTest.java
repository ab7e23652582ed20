// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.testcontainers.lifecycle.Startable;

@Timeout(30)
final class ParallelStartupTest {
  private final List<String> events = new CopyOnWriteArrayList<>();

  private Startable service(String name, Runnable startup, Startable... dependencies) {
    return new Startable() {
      @Override
      public Set<Startable> getDependencies() {
        return Set.of(dependencies);
      }

      @Override
      public void start() {
        events.add("start " + name);
        startup.run();
      }

      @Override
      public void stop() {
        events.add("stop " + name);
      }
    };
  }

  @Test
  void sharedDependencyStartsFirstAndOnlyOnce() {
    Startable database = service("database", () -> {});

    ParallelStartup.run(
        List.of(service("app", () -> {}, database), service("app", () -> {}, database)));

    assertThat(events).containsExactly("start database", "start app", "start app");
  }

  @Test
  void interruptAbortsAStartupAndRemovesItsContainer() {
    Thread test = Thread.currentThread();
    Startable database =
        service(
            "database",
            () -> {
              test.interrupt();
              Waiting.resultOf("starting", new CompletableFuture<>());
            });

    assertThatThrownBy(() -> ParallelStartup.run(List.of(service("app", () -> {}, database))))
        .hasMessageStartingWith("interrupted");

    assertThat(Thread.interrupted()).isTrue();
    assertThat(events).containsExactly("start database", "stop database");
  }
}
