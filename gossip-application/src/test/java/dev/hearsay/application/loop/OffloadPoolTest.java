// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.loop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.port.Offload;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Behaviour of the pool that is not part of the contract. */
@Timeout(300)
class OffloadPoolTest {

  private final OffloadPool pool = new OffloadPool(2);
  private final BlockingQueue<String> answers = new LinkedBlockingQueue<>();
  private final BlockingQueue<Thread> threads = new LinkedBlockingQueue<>();
  private final BlockingQueue<Throwable> failures = new LinkedBlockingQueue<>();
  private final Offload<String> offload =
      pool.forNode("node", () -> false, answers::add, failures::add);

  @AfterEach
  void close() {
    pool.close();
  }

  @Test
  void slowLaneDoesNotBlockOthers() throws InterruptedException {
    CountDownLatch release = new CountDownLatch(1);
    offload.submit(
        "slow",
        () -> {
          awaitQuietly(release);
          return "slow";
        });
    for (int i = 0; i < 10; i++) {
      offload.submit("quick " + i, () -> "quick");
    }

    assertThat(take(5)).containsOnly("quick");
    release.countDown();
    assertThat(take(6)).contains("slow");
  }

  @Test
  void exceptionOfAJobIsReportedAndLaterJobsOfTheLaneRun() throws InterruptedException {
    offload.submit(
        "lane",
        () -> {
          throw new IllegalStateException("a bug");
        });
    offload.submit("lane", () -> "next");

    assertThat(take(1)).containsExactly("next");
    assertThat(failures.poll(1, TimeUnit.MINUTES)).hasMessage("a bug");
  }

  @Test
  void closedPoolIgnoresJobs() {
    pool.close();

    offload.submit("lane", () -> "never");

    assertThat(answers).isEmpty();
    assertThat(failures).isEmpty();
  }

  @Test
  void idleNodeRunsShortJobsItself() throws InterruptedException {
    AtomicBoolean isIdle = new AtomicBoolean(true);
    Offload<Thread> node = threadsOfJobs(isIdle);

    node.submitShort("lane", Thread::currentThread);
    assertThat(threads.poll()).isEqualTo(Thread.currentThread());

    isIdle.set(false);
    node.submitShort("lane", Thread::currentThread);
    assertThat(threads.poll(1, TimeUnit.MINUTES)).isNotNull().isNotEqualTo(Thread.currentThread());
  }

  @Test
  void shortJobDoesNotOvertakeAnEarlierOneOfItsLane() throws InterruptedException {
    Offload<Thread> node = threadsOfJobs(new AtomicBoolean(true));
    CountDownLatch release = new CountDownLatch(1);
    node.submit(
        "lane",
        () -> {
          awaitQuietly(release);
          return Thread.currentThread();
        });

    node.submitShort("lane", Thread::currentThread);

    assertThat(threads).isEmpty();
    release.countDown();
    assertThat(threads.poll(1, TimeUnit.MINUTES)).isNotNull();
    assertThat(threads.poll(1, TimeUnit.MINUTES)).isNotNull().isNotEqualTo(Thread.currentThread());
  }

  private Offload<Thread> threadsOfJobs(AtomicBoolean isIdle) {
    return pool.forNode("other node", isIdle::get, threads::add, failures::add);
  }

  private List<String> take(int count) throws InterruptedException {
    List<String> taken = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      String answer = answers.poll(1, TimeUnit.MINUTES);
      assertThat(answer).as("answer %d", i).isNotNull();
      taken.add(answer);
    }
    return taken;
  }

  private static void awaitQuietly(CountDownLatch latch) {
    try {
      assertThat(latch.await(1, TimeUnit.MINUTES)).isTrue();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  @Test
  void blockedReadsOccupyNoThreadOfThePool() throws InterruptedException {
    CountDownLatch release = new CountDownLatch(1);
    for (int i = 0; i < 2; i++) {
      offload.submit(
          new Offload.BlockingLane() {},
          () -> {
            awaitQuietly(release);
            return "read";
          });
    }

    offload.submit("peer", () -> "heartbeat");

    assertThat(take(1)).containsExactly("heartbeat");
    release.countDown();
    assertThat(take(2)).containsExactly("read", "read");
  }
}
