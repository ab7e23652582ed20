// SPDX-License-Identifier: Apache-2.0

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A workload that can be repeated. */
interface Timing {

  /** On two cores, the JIT compiler needs about this long for each workload. */
  Duration WARM_UP = Duration.ofSeconds(Long.getLong("warmUpSeconds", 30));

  void runOnce() throws Exception;

  static double warmMedianSeconds(Timing workload) throws Exception {
    workload.medianSeconds(WARM_UP);
    return workload.medianSeconds(Duration.ofSeconds(6));
  }

  private double medianSeconds(Duration period) throws Exception {
    List<Long> durations = new ArrayList<>();
    long elapsed = 0;
    do {
      long before = System.nanoTime();
      runOnce();
      durations.add(System.nanoTime() - before);
      elapsed += durations.getLast();
    } while (elapsed < period.toNanos());
    durations.sort(null);
    return durations.get(durations.size() / 2) / 1e9;
  }
}
