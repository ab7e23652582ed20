// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.load;

import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.event.GossipEvent.BlockRoute;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.port.InlineListener;
import dev.hearsay.testkit.lab.load.DeliverySums.Delivery;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tracks when each node in a network publishes or receives each block. Every node should receive
 * all the blocks that it does not publish itself. Timestamps come from {@link System#nanoTime}.
 *
 * <p>This class is thread-safe. Its memory use grows with the number of blocks and nodes unless
 * {@link #settle} is called periodically.
 */
public final class DeliveryTracker {
  private static final double NANOS_PER_MILLI = 1e6;

  /**
   * The number of recent blocks whose details are always kept, because these blocks may still be
   * delivered again. Older blocks are settled: their details are folded into totals.
   */
  private static final int MIN_UNSETTLED = 100;

  /**
   * If the number of unsettled blocks exceeds this limit, blocks are settled even if a node is
   * still missing them.
   */
  private static final int MAX_UNSETTLED = 1_000;

  private final Map<String, NodeBlocks> nodes = new LinkedHashMap<>();

  /** The publication time of each unsettled block. */
  private final Map<Long, Long> blocks = new ConcurrentHashMap<>();

  /** The totals for the settled blocks. */
  private final DeliverySums settled = new DeliverySums();

  /** The lowest unsettled block number. All earlier blocks are settled. */
  private volatile long firstUnsettled;

  /** One node's unsettled blocks. */
  private static final class NodeBlocks {
    private final Set<Long> published = ConcurrentHashMap.newKeySet();

    /** The time at which each block first arrived. */
    private final Map<Long, Long> received = new ConcurrentHashMap<>();

    private final Map<Long, Integer> deliveries = new ConcurrentHashMap<>();
    private final Set<Long> pulled = ConcurrentHashMap.newKeySet();
    private volatile long latest;

    private int held() {
      return received.size() + published.size();
    }

    private Optional<Delivery> deliveryOf(long number, long since) {
      int count = deliveries.getOrDefault(number, 1);
      return Optional.ofNullable(received.get(number))
          .map(arrival -> new Delivery(arrival - since, pulled.contains(number), count));
    }

    private boolean lacks(long number) {
      return !published.contains(number) && !received.containsKey(number);
    }

    private void forget(long number) {
      published.remove(number);
      received.remove(number);
      deliveries.remove(number);
      pulled.remove(number);
    }
  }

  /** Creates a tracker for the nodes with the given names. */
  public DeliveryTracker(Collection<String> nodes) {
    nodes.forEach(name -> this.nodes.put(name, new NodeBlocks()));
  }

  private NodeBlocks find(String node) {
    NodeBlocks found = nodes.get(node);
    if (found == null) {
      throw new IllegalArgumentException(node + " is not one of " + nodes.keySet());
    }
    return found;
  }

  /** Records that a block is about to be published. */
  public void published(long number, long atNanos) {
    blocks.put(number, atNanos);
  }

  /** Records that a node publishes a block itself and is therefore not expected to receive it. */
  public synchronized void publishedBy(String node, long number) {
    NodeBlocks publisher = find(node);
    if (number >= firstUnsettled && !publisher.received.containsKey(number)) {
      publisher.published.add(number);
    }
  }

  /**
   * Records that a node's ledger has received a block. Blocks that the node published itself are
   * ignored.
   */
  public synchronized void received(String node, long number, long atNanos) {
    NodeBlocks receiver = find(node);
    if (number < firstUnsettled) {
      settled.pulledLate();
    } else if (!receiver.published.contains(number)) {
      receiver.received.putIfAbsent(number, atNanos);
      receiver.latest = number;
    }
  }

  /**
   * Returns a listener for a node's events. The listener records how many times each block was
   * delivered and whether the block was pushed or pulled.
   */
  public GossipMetrics listenerOf(String node) {
    NodeBlocks receiver = find(node);
    return (InlineListener)
        event -> {
          if (event instanceof GossipEvent.BlockDelivered delivered
              && delivered.route() != BlockRoute.PUBLISHED
              && delivered.number() >= firstUnsettled) {
            receiver.deliveries.merge(delivered.number(), 1, Integer::sum);
            if (delivered.route() == BlockRoute.PULLED) {
              receiver.pulled.add(delivered.number());
            }
          } else if (event instanceof GossipEvent.ChannelConfigured) {
            // A restarted node must receive the blocks again that it was killed before storing.
            receiver.deliveries.keySet().retainAll(receiver.received.keySet());
          }
        };
  }

  /** Returns the latency of the last block that a node received, or empty if there is none. */
  public OptionalDouble latestMillis(String node) {
    NodeBlocks receiver = find(node);
    long number = receiver.latest;
    Long since = blocks.get(number);
    Long arrival = receiver.received.get(number);
    return since == null || arrival == null
        ? OptionalDouble.empty()
        : OptionalDouble.of((arrival - since) / NANOS_PER_MILLI);
  }

  /** Returns whether every node has every block. */
  public boolean isComplete() {
    return isComplete(nodes.keySet()) && isSettledComplete();
  }

  private synchronized boolean isSettledComplete() {
    return settled.isComplete();
  }

  /** Returns whether the given nodes have all unsettled blocks. */
  public boolean isComplete(Collection<String> names) {
    return names.stream().map(this::find).allMatch(node -> node.held() >= blocks.size());
  }

  /**
   * Settles the oldest blocks by folding their details into totals, so that memory use does not
   * grow with the number of blocks. The details of blocks that a node is still missing are kept
   * longer, but not forever.
   */
  public synchronized void settle() {
    int left = blocks.size();
    for (long number : new TreeSet<>(blocks.keySet())) {
      boolean isLacking = nodes.values().stream().anyMatch(node -> node.lacks(number));
      if (left <= (isLacking ? MAX_UNSETTLED : MIN_UNSETTLED)) {
        return;
      }
      firstUnsettled = number + 1;
      add(number, settled);
      blocks.remove(number);
      nodes.values().forEach(node -> node.forget(number));
      left--;
    }
  }

  /** Drops the latencies of the settled blocks, whose histograms keep growing in a long run. */
  public synchronized void discardSettledLatencies() {
    settled.discardLatencies();
  }

  private void add(long number, DeliverySums sums) {
    long since = Objects.requireNonNull(blocks.get(number));
    List<NodeBlocks> receivers =
        nodes.values().stream().filter(node -> !node.published.contains(number)).toList();
    sums.add(
        receivers.size(),
        receivers.stream().flatMap(node -> node.deliveryOf(number, since).stream()).toList());
  }

  /**
   * Summarizes the deliveries.
   *
   * @param first the number of the first block to include; settled blocks are always included
   */
  public synchronized DeliveryReport report(long first) {
    DeliverySums sums = new DeliverySums(settled);
    blocks.keySet().stream().filter(number -> number >= first).forEach(number -> add(number, sums));
    return sums.report();
  }
}
