// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Queue;
import org.junit.jupiter.api.Test;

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
  void heapFollowsTheLiveDataAndNotTheBlocksThatHavePassed()
      throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-Xms24m",
                "-Xmx3g",
                "-XX:NewSize=8m",
                "-XX:NewRatio=7",
                "-cp",
                System.getProperty("java.class.path"),
                Store.class.getName())
            .start();

    assertThat(process.inputReader().readLine()).asInt().isLessThan(600);
    assertThat(process.waitFor()).isZero();
  }
}
