// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.fuzz;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.Locale;
import org.junit.jupiter.api.function.Executable;

/**
 * The most heap memory that a parser may allocate: a multiple of its input plus a fixed amount.
 * Everything that the calling thread allocates counts, including garbage, so the limit is an upper
 * bound of the memory in use. With {@code -Dallocation.print}, each check prints its measurement.
 *
 * @param factor bytes per byte of input
 * @param fixedBytes allowed regardless of the input's size
 */
public record AllocationLimit(int factor, long fixedBytes) {
  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
  private static final boolean PRINT = Boolean.getBoolean("allocation.print");

  /**
   * Runs a parser and fails if it exceeds this limit or throws. The parser may run twice, because
   * its first run also pays for loading classes.
   *
   * @param what names the parser and the input in messages
   * @param parser catches the exceptions that are its documented way to reject input
   */
  public void check(String what, long inputBytes, Executable parser) {
    long limit = factor * inputBytes + fixedBytes;
    long allocated = allocatedBy(parser);
    if (allocated > limit || PRINT) {
      allocated = allocatedBy(parser);
    }
    if (allocated > limit) {
      throw new AssertionError(describe(what, inputBytes, allocated) + ", limit " + limit);
    }
    if (PRINT) {
      System.out.println(describe(what, inputBytes, allocated));
    }
  }

  private static String describe(String what, long inputBytes, long allocated) {
    return String.format(
        Locale.ROOT,
        "%s: allocated %d bytes for %d bytes of input, factor %.2f",
        what,
        allocated,
        inputBytes,
        (double) allocated / Math.max(1, inputBytes));
  }

  private static long allocatedBy(Executable parser) {
    long before = THREADS.getCurrentThreadAllocatedBytes();
    try {
      parser.execute();
    } catch (RuntimeException | Error e) {
      throw e;
    } catch (Throwable checked) {
      throw new AssertionError("the parser threw " + checked, checked);
    }
    return THREADS.getCurrentThreadAllocatedBytes() - before;
  }
}
