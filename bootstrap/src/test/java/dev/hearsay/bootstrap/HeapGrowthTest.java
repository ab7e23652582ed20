// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.fixtures.process.ChildProcess;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class HeapGrowthTest {

  /** Stores the last 32 of 1,000 blocks of 2 MB, and prints the final heap size in megabytes. */
  static final class Store {
    private Store() {}

    public static void main(String[] args) {
      HeapGrowth.limit();
      Queue<byte[]> blocks = new ArrayDeque<>();
      for (int number = 0; number < 1_000; number++) {
        blocks.add(new byte[2_000_000]);
        if (blocks.size() > 32) {
          blocks.remove();
        }
      }
      System.out.println(Runtime.getRuntime().totalMemory() >> 20);
    }
  }

  @Test
  void heapFollowsTheLiveDataAndNotTheBlocksThatHavePassed() {
    ChildProcess store =
        ChildProcess.jvm(Store.class, "-Xms24m", "-Xmx3g", "-XX:NewSize=8m", "-XX:NewRatio=7");

    assertThat(store.run().expectSuccess().strip()).asInt().isLessThan(600);
  }

  /** Fills the old generation with garbage in a burst, and prints the next threshold in MiB. */
  static final class Burst {
    private Burst() {}

    public static void main(String[] args) {
      MemoryPoolMXBean old = oldGeneration();
      HeapGrowth.limit();
      long initial = old.getUsageThreshold();
      while (old.getUsageThreshold() == initial) {
        // The array is too large for the young generation.
        var _ = new byte[10 << 20];
      }
      System.out.println(old.getUsageThreshold() >> 20);
    }
  }

  @Test
  void burstOfGarbageDoesNotLetTheHeapGrowFurther() {
    ChildProcess burst = ChildProcess.jvm(Burst.class, "-Xms512m", "-Xmx512m", "-Xmn8m");

    assertThat(burst.run().expectSuccess().strip()).asInt().isBetween(64, 128);
  }

  /** Fills most of the heap once, and exits when the threshold is low again. */
  static final class Spike {
    private Spike() {}

    public static void main(String[] args) {
      MemoryPoolMXBean old = oldGeneration();
      Queue<byte[]> spike = new ArrayDeque<>(List.of(new byte[170 << 20]));
      System.gc();
      HeapGrowth.limit();
      System.out.println(old.getUsageThreshold() == old.getUsage().getMax());

      spike.clear();
      while (old.getUsageThreshold() > 100 << 20) {
        System.gc();
      }
      System.out.println(spike.size());
    }
  }

  @Test
  void thresholdFallsAgainAfterASpike() {
    ChildProcess spike = ChildProcess.jvm(Spike.class, "-Xmx256m", "-XX:NewRatio=7");

    assertThat(spike.run().expectSuccess().lines()).containsExactly("true", "0");
  }

  private static MemoryPoolMXBean oldGeneration() {
    return ManagementFactory.getMemoryPoolMXBeans().stream()
        .filter(pool -> pool.getName().equals("Tenured Gen"))
        .findAny()
        .orElseThrow();
  }
}
