// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.eventloop;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.slf4j.event.SubstituteLoggingEvent;
import org.slf4j.helpers.SubstituteLogger;

class LoopScopeTest {
  private final ManualLoop loop = new ManualLoop();
  private final List<Object> seen = new ArrayList<>();
  private final LoopScope scope = new LoopScope(loop, seen::add);

  private static void raise(RuntimeException failure) {
    throw failure;
  }

  @Test
  void closingRunsCleanupsInReverseOrderAndDropsPendingActions() {
    scope.onClose(() -> seen.add("parent"));
    LoopScope child = scope.child("failed");
    child.onClose(() -> seen.add("child"));
    child.after(Duration.ofSeconds(1), () -> seen.add("timer"));

    scope.close();
    scope.onClose(() -> seen.add("late"));
    loop.advance(1);

    assertThat(seen).containsExactly("child", "parent", "late");
  }

  @Test
  void exceptionClosesOnlyTheChildButAnErrorIsAFailureOfTheParent() {
    Error error = new StackOverflowError();
    LoopScope child = scope.child("failed");
    child.when(CompletableFuture.failedStage(new IllegalStateException()), seen::add);
    scope.child("failed").when(CompletableFuture.failedStage(error), seen::add);

    loop.advance(0);

    assertThat(child.isOpen()).isFalse();
    assertThat(seen).containsExactly(error);
  }

  @Test
  void stateMachineThatKeepsFailingIsRestartedButRarelyLogged() {
    Queue<SubstituteLoggingEvent> log = new ArrayDeque<>();
    scope.keepRunning(
        new SubstituteLogger("test", log, false),
        "failed",
        own -> {
          seen.add("started");
          raise(new IllegalStateException("the adapter is down"));
        });

    loop.advance(70);

    assertThat(seen).hasSize(15);
    assertThat(log)
        .extracting(SubstituteLoggingEvent::getMessage)
        .containsExactly("failed", "failed [repeated 11 more times]");
  }

  @Test
  void cleanupThatThrowsDoesNotKeepTheOthersFromRunning() {
    scope.onClose(() -> seen.add("cleaned up"));
    scope.onClose(() -> raise(new IllegalStateException("planted")));

    scope.run(scope::close);

    assertThat(seen).contains("cleaned up");
  }
}
