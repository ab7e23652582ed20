// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.load;

import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.event.GossipEvent.BlockRoute;
import dev.hearsay.domain.port.GossipMetrics;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tracks which node of a network has published and received which block, and when. Each node should
 * receive all blocks that it does not publish itself. Times are those of {@link System#nanoTime}.
 *
 * <p>Thread-safe. Its memory grows with each block and node, unless {@link #settle} is called from
 * time to time.
 */
public final class DeliveryTracker {
  private static final double NANOS_PER_MILLI = 1e6;

  /** The latest blocks are not settled, since they may still be delivered again. */
  private static final int MIN_UNSETTLED = 100;

  /** If there are more, blocks are settled that a node lacks. */
  private static final int MAX_UNSETTLED = 1_000;

  private final Map<String, NodeBlocks> nodes = new LinkedHashMap<>();

  /** The blocks that are not settled, with the times of their publication. */
  private final Map<Long, Long> blocks = new ConcurrentHashMap<>();

  /** The blocks that are settled. */
  private final DeliverySums settled = new DeliverySums();

  /** All blocks with lower numbers are settled. */
  private volatile long firstUnsettled;

  /** The blocks of one node that are not settled. */
  private static final class NodeBlocks {
    private final Set<Long> published = ConcurrentHashMap.newKeySet();

    /** The times at which blocks came first. */
    private final Map<Long, Long> received = new ConcurrentHashMap<>();

    private final Map<Long, Integer> deliveries = new ConcurrentHashMap<>();
    private final Set<Long> pulled = ConcurrentHashMap.newKeySet();
    private volatile long latest;

    private int held() {
      return received.size() + published.size();
    }

    private void addTo(DeliverySums.Block sums, long number, long since) {
      Long arrival = received.get(number);
      if (published.contains(number)) {
        return;
      }
      if (arrival == null) {
        sums.missing();
      } else {
        sums.delivered(
            arrival - since, pulled.contains(number), deliveries.getOrDefault(number, 1));
      }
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

  /** Tracks the nodes with these names. */
  public DeliveryTracker(Collection<String> nodes) {
    nodes.forEach(name -> this.nodes.put(name, new NodeBlocks()));
  }

  private NodeBlocks find(String node) {
    NodeBlocks found = nodes.get(node);
    if (found == null) {
      throw new IllegalArgumentException(node + " is none of " + nodes.keySet());
    }
    return found;
  }

  /** A block is about to be published. */
  public void published(long number, long atNanos) {
    blocks.put(number, atNanos);
  }

  /** A node publishes a block itself, so it does not receive it. */
  public synchronized void publishedBy(String node, long number) {
    NodeBlocks publisher = find(node);
    if (number >= firstUnsettled && !publisher.received.containsKey(number)) {
      publisher.published.add(number);
    }
  }

  /** The ledger of a node has got a block. Ignored for those that the node has published. */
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
   * A listener to the events of a node, which say how often a block was delivered, and whether it
   * was pushed or pulled.
   */
  public GossipMetrics listenerOf(String node) {
    NodeBlocks receiver = find(node);
    return event -> {
      if (event instanceof GossipEvent.BlockDelivered delivered
          && delivered.route() != BlockRoute.PUBLISHED
          && delivered.number() >= firstUnsettled) {
        receiver.deliveries.merge(delivered.number(), 1, Integer::sum);
        if (delivered.route() == BlockRoute.PULLED) {
          receiver.pulled.add(delivered.number());
        }
      }
    };
  }

  /** How long the block took that a node received last; empty if there is none. */
  public OptionalDouble latestMillis(String node) {
    NodeBlocks receiver = find(node);
    long number = receiver.latest;
    Long since = blocks.get(number);
    Long arrival = receiver.received.get(number);
    return since == null || arrival == null
        ? OptionalDouble.empty()
        : OptionalDouble.of((arrival - since) / NANOS_PER_MILLI);
  }

  /** Whether every node has every block. */
  public boolean isComplete() {
    return isComplete(nodes.keySet()) && isSettledComplete();
  }

  private synchronized boolean isSettledComplete() {
    return settled.isComplete();
  }

  /** Whether these nodes have all blocks that are not settled. */
  public boolean isComplete(Collection<String> names) {
    return names.stream().map(this::find).allMatch(node -> node.held() >= blocks.size());
  }

  /**
   * Replaces what is known of the oldest blocks by its sums, so that memory does not grow with the
   * number of blocks. Blocks that a node lacks are kept for long, but not forever.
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

  private void add(long number, DeliverySums sums) {
    DeliverySums.Block block = sums.next();
    long since = Objects.requireNonNull(blocks.get(number));
    nodes.values().forEach(node -> node.addTo(block, number, since));
    block.end();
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
