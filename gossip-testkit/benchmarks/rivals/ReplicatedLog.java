// SPDX-License-Identifier: Apache-2.0

import java.util.Locale;
import java.util.concurrent.ThreadLocalRandom;

/** A log on several nodes in this JVM, in which a majority of the disks confirms an entry. */
interface ReplicatedLog {
  int NODES = Integer.getInteger("nodes", 3);
  int SMALL_BYTES = 100;
  int LARGE_BYTES = 1 << 20;

  /** Appends a burst of entries, and returns once all of them are confirmed. */
  void append(int entries, int entryBytes) throws Exception;

  static byte[] randomEntry(int bytes) {
    byte[] entry = new byte[bytes];
    ThreadLocalRandom.current().nextBytes(entry);
    return entry;
  }

  /** Prints the milliseconds per entry, the small entries per second, and the MB per second. */
  default void report() throws Exception {
    double smallBurst = Timing.warmMedianSeconds(() -> append(500, SMALL_BYTES));
    double single = Timing.warmMedianSeconds(() -> append(1, SMALL_BYTES));
    double largeBurst = Timing.warmMedianSeconds(() -> append(16, LARGE_BYTES));
    IO.println(
        String.format(
            Locale.ROOT,
            "figures %.2f %.0f %.1f",
            1_000 * single,
            500 / smallBurst,
            16 * LARGE_BYTES / 1e6 / largeBurst));
  }
}
