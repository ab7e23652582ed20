// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.bench;

import dev.hearsay.application.node.NodeView;
import dev.hearsay.testkit.lab.network.LocalNetwork;
import dev.hearsay.testkit.lab.network.NodeStatistics;
import dev.hearsay.testkit.lab.network.ProcessUsage;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.util.List;

/**
 * Measures the resources that the process and its nodes have used since the meter was created. This
 * class is not thread-safe.
 *
 * <p>Peak heap usage is the sum of the peaks of the heap's memory pools. These peaks may occur at
 * different times, so the sum is an upper bound. The sum also includes garbage that has not been
 * collected yet.
 */
final class ResourceMeter {
  private final LocalNetwork network;
  private final Reading start;

  /**
   * The resources that a network used during a period.
   *
   * @param cpuSeconds the CPU time of all threads
   * @param wallSeconds the length of the period
   * @param blockCopies the number of block copies pushed
   * @param bytesSent the total size of all messages sent
   * @param signatures the number of signatures verified
   * @param dials the number of connection attempts
   * @param heapPeakBytes the peak heap usage, including garbage
   * @param rssPeakBytes the peak resident memory since the process started, or 0 if unknown
   * @param linksPerNode the average number of open links per node at the end of the period
   */
  record Usage(
      double cpuSeconds,
      double wallSeconds,
      long blockCopies,
      long bytesSent,
      long signatures,
      long dials,
      long heapPeakBytes,
      long rssPeakBytes,
      double linksPerNode) {

    /** Returns the CPU time in seconds per minute. */
    double cpuSecondsPerMinute() {
      return cpuSeconds / wallSeconds * 60;
    }
  }

  private record Reading(
      long atNanos, long cpuNanos, long bytes, long copies, long signatures, long dials) {}

  ResourceMeter(LocalNetwork network) {
    this.network = network;
    heapPools().forEach(MemoryPoolMXBean::resetPeakUsage);
    this.start = read();
  }

  private Reading read() {
    return new Reading(
        System.nanoTime(),
        ProcessUsage.cpuNanos(),
        network.sum(NodeStatistics::bytesSent),
        network.sum(NodeStatistics::blockCopies),
        network.sum(NodeStatistics::signatures),
        network.sum(NodeStatistics::dials));
  }

  static List<MemoryPoolMXBean> heapPools() {
    return ManagementFactory.getMemoryPoolMXBeans().stream()
        .filter(pool -> pool.getType() == MemoryType.HEAP)
        .toList();
  }

  /**
   * Returns the resources used so far.
   *
   * @param otherCpuNanos the CPU time to subtract because it was not used by the nodes
   */
  Usage used(long otherCpuNanos) {
    Reading now = read();
    return new Usage(
        (now.cpuNanos() - start.cpuNanos() - otherCpuNanos) / 1e9,
        (now.atNanos() - start.atNanos()) / 1e9,
        now.copies() - start.copies(),
        now.bytes() - start.bytes(),
        now.signatures() - start.signatures(),
        now.dials() - start.dials(),
        heapPools().stream().mapToLong(pool -> pool.getPeakUsage().getUsed()).sum(),
        ProcessUsage.peakBytes(),
        linksPerNode());
  }

  private double linksPerNode() {
    return network.running().stream()
        .flatMap(node -> node.view().stream())
        .mapToInt(NodeView::links)
        .average()
        .orElse(0);
  }
}
