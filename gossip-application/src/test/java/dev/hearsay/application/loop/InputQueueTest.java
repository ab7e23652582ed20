// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.loop;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class InputQueueTest {

  private final InputQueue<String> queue = new InputQueue<>(System::nanoTime);

  @Test
  void ordinaryInputsAreTakenInOrderOfArrival() {
    queue.put("first");
    queue.put("second");

    assertThat(queue.take()).isEqualTo("first");
    assertThat(queue.take()).isEqualTo("second");
  }

  @Test
  void urgentInputsOvertakeOrdinaryOnesButNotEachOther() {
    queue.put("ordinary");
    queue.putUrgent("urgent 1");
    queue.putUrgent("urgent 2");

    assertThat(List.of(queue.take(), queue.take(), queue.take()))
        .containsExactly("urgent 1", "urgent 2", "ordinary");
  }

  @Test
  void pollOfAnEmptyQueueReturnsNull() {
    assertThat(queue.poll()).isNull();
  }

  @Test
  void lazyInputIsTakenInItsTurn() {
    queue.put("first");
    queue.putLazily("lazy");
    queue.put("last");

    assertThat(List.of(queue.take(), queue.take(), queue.take()))
        .containsExactly("first", "lazy", "last");
  }

  @Test
  @Timeout(300)
  void lazyInputEndsALongWait() throws Exception {
    CompletableFuture<String> taken = new CompletableFuture<>();
    Thread reader = Thread.ofPlatform().start(() -> taken.complete(queue.take()));
    while (reader.getState() != Thread.State.TIMED_WAITING) {
      Thread.onSpinWait();
    }

    queue.putLazily("lazy");

    assertThat(taken.get(1, TimeUnit.MINUTES)).isEqualTo("lazy");
  }

  @Test
  void lazyInputIsNotLostBesideATimer() {
    InputQueue<String> soon = new InputQueue<>(System::nanoTime);
    soon.schedule(Duration.ofMillis(5), "timer");
    Thread.ofPlatform().start(() -> soon.putLazily("lazy"));

    assertThat(List.of(soon.take(), soon.take())).containsExactlyInAnyOrder("lazy", "timer");
  }

  @Test
  void closedQueueIsEmpty() {
    queue.put("before");
    queue.putUrgent("urgent before");

    queue.close();
    queue.put("after");
    queue.putUrgent("urgent after");

    assertThat(queue.poll()).isNull();
  }

  @Test
  @Timeout(300)
  void noInputOfManyThreadsIsLostAndEachThreadsOrderIsKept() throws InterruptedException {
    int writers = 4;
    int each = 20_000;
    CountDownLatch ready = new CountDownLatch(writers);
    for (int w = 0; w < writers; w++) {
      String writer = "w" + w + "-";
      Thread.ofPlatform()
          .start(() -> {
            ready.countDown();
            for (int i = 0; i < each; i++) {
              queue.put(writer + i);
            }
          });
    }
    assertThat(ready.await(1, TimeUnit.MINUTES)).isTrue();

    List<String> taken = new ArrayList<>();
    for (int i = 0; i < writers * each; i++) {
      taken.add(queue.take());
    }

    for (int w = 0; w < writers; w++) {
      String writer = "w" + w + "-";
      List<String> own = taken.stream().filter(t -> t.startsWith(writer)).toList();
      assertThat(own).hasSize(each).startsWith(writer + 0).endsWith(writer + (each - 1));
      assertThat(own).isSortedAccordingTo((a, b) -> numberOf(a) - numberOf(b));
    }
  }

  private static int numberOf(String taken) {
    return Integer.parseInt(taken.substring(taken.indexOf('-') + 1));
  }
}
