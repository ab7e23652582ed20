// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.fixtures.process.ChildProcess;
import java.lang.ref.Reference;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class HeapMonitorTest {
  private static final int MIB = 1 << 20;

  @Test
  void keepsTheLowestValueOfEachPart() {
    try (HeapMonitor monitor = HeapMonitor.start(3)) {
      monitor.collected(7);
      monitor.collected(5);
      monitor.collected(6);
      monitor.enter(2);
      monitor.collected(9);

      List<Long> series = monitor.end();
      assertThat(series).hasSize(5);
      assertThat(series.subList(1, 4)).containsExactly(5L, 5L, 9L);
      assertThat(series.getFirst()).isPositive();
      assertThat(series.getLast()).isPositive();
    }
  }

  @Test
  void measuresReachableObjects() {
    // a JVM of its own: what other tests leave behind would be freed during the measurement
    String growth =
        ChildProcess.of(ChildProcess.JAVA, "-Xmx256m", "-cp", ChildProcess.CLASS_PATH)
            .arguments(GrowthOfAnArray.class.getName())
            .separateErrors()
            .run()
            .expectSuccess();

    assertThat(Long.parseLong(growth.strip())).isBetween(63L * MIB, 66L * MIB);
  }

  /** Prints by how much the heap grows for an array of 64 MiB. */
  static final class GrowthOfAnArray {
    private GrowthOfAnArray() {}

    public static void main(String[] args) {
      try (HeapMonitor monitor = HeapMonitor.start(1)) {
        byte[] kept = new byte[64 * MIB];
        try {
          List<Long> series = monitor.end();
          System.out.println(series.getLast() - series.getFirst());
        } finally {
          Reference.reachabilityFence(kept);
        }
      }
    }
  }

  @Test
  void listensToCollectionsOfTheJvm() {
    try (HeapMonitor monitor = HeapMonitor.start(2)) {
      monitor.collected(Long.MAX_VALUE - 1);
      monitor.enter(1);
      monitor.collected(1);
      monitor.enter(0);
      System.gc();

      await().atMost(Duration.ofMinutes(1)).until(() -> monitor.lowest(0) < Long.MAX_VALUE - 1);
      assertThat(monitor.lowest(1)).isEqualTo(1);
    }
  }
}
