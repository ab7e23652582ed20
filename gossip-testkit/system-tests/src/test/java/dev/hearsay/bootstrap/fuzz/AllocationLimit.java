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
 * <pre>
 * mvn -B -pl gossip-testkit/system-tests -am test -Dtest='*AllocationTest' -Dallocation.print
 * </pre>
 *
 * <table>
 *   <caption>Allocations for n bytes of input, on JDK 25 without escape analysis</caption>
 *   <tr><th>Parser<th>Limit<th>Worst measurement
 *   <tr><td>Gossip message <td>5n + 5 MiB <td>9.8 MiB for 1 MiB
 *   <tr><td>Orderer response <td>4 KiB <td>Independent of the input
 *   <tr><td>Block verification <td>12n + 7 MiB <td>6.5 MiB for 1 MiB
 *   <tr><td>Transaction IDs, payloads and purges in a block <td>12n + 7 MiB <td>19 MiB for 1.5 MiB
 *   <tr><td>Collection configuration <td>5n + 5 MiB <td>8.5 MiB for 1 MiB
 *   <tr><td>Channel configuration <td>8n + 8 MiB <td>13 MiB for 1 MiB
 *   <tr><td>Configuration update validation <td>16n + 16 MiB <td>10 MiB for 1 MiB
 *   <tr><td>Identity, certificate, PEM or key file <td>12n + 3 MiB <td>2.9 MB for 82 KB
 *   <tr><td>Signature <td>64 KiB <td>3 KB for 2 MB
 *   <tr><td>CRL <td>32n <td>18n
 *   <tr><td>Many certificates in one MSP or TLS file <td>100n <td>58n
 *   <tr><td>{@code core.yaml} <td>120n + 48 MiB <td>117n
 *   <tr><td>An MSP's {@code config.yaml} <td>200n + 6 MiB <td>157n
 *   <tr><td>JSON <td>48n + 1 MiB <td>44n
 *   <tr><td>Block log and index <td>100n + 256 KiB <td>58n, for a log of empty blocks
 *   <tr><td>Recording <td>50n + 4 MiB <td>24n
 * </table>
 *
 * <p>The limits with a large factor in front of n apply only to input that an operator or a channel
 * administrator provides. For certificates, YAML and JSON, the overhead comes from the parsing
 * libraries. A 32 MB heap is enough for a node to read the most expensive 1 MiB YAML file.
 *
 * <p>Two operations allocate more in total, but keep only one allocation live at a time. Verifying
 * a configuration update copies the update once per signature, and purging private data hashes each
 * key.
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
