// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import dev.hearsay.domain.id.Bytes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes new blocks to a running network, either through the network's orderer or by acting as
 * the orderer.
 */
final class Publisher {
  private static final Logger LOG = LoggerFactory.getLogger(Publisher.class);

  private final ChannelOrderer channel;
  private final @Nullable FabricOrdererContainer orderer;
  private final Supplier<List<NodeContainer<?>>> nodes;
  private final BiPredicate<String, String> isBlocked;

  /** The organizations that did not get the last block because their nodes were isolated. */
  private final Set<String> cutOff = new HashSet<>();

  /** The name of an application that creates the blocks. */
  private @Nullable String writer;

  /** The orderer's height when it was last queried. */
  private long ordererHeight = 1;

  /**
   * Creates a publisher.
   *
   * @param isBlocked tests whether the connections between two names are blocked
   */
  Publisher(
      ChannelOrderer channel,
      @Nullable FabricOrdererContainer orderer,
      Supplier<List<NodeContainer<?>>> nodes,
      BiPredicate<String, String> isBlocked) {
    this.isBlocked = isBlocked;
    this.channel = channel;
    this.orderer = orderer;
    this.nodes = nodes;
  }

  /** Publishes one block per payload to all organizations. */
  void publish(Iterable<Bytes> payloads) {
    requireNoWriter();
    try {
      if (orderer != null) {
        for (Bytes payload : payloads) {
          ordererHeight = orderer.order(channel.name(), channel.transaction(payload));
        }
      } else {
        Set<String> organizations = organizations();
        payloads.forEach(channel::nextBlock);
        for (String mspId : organizations) {
          deliver(mspId);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Leaves the creation of blocks to an application. */
  void handOver(String application) {
    if (orderer != null) {
      throw new IllegalStateException(
          application + " and the orderer cannot both create blocks: omit asWriter or withOrderer");
    }
    writer = application;
  }

  private void requireNoWriter() {
    if (writer != null) {
      throw new IllegalStateException(
          "%s is the channel's writer, and other blocks would fork its chain: ask it to publish"
              .formatted(writer));
    }
  }

  /** Has the orderer apply an update request, or else checks that the update can be published. */
  void submit(Bytes request) {
    try {
      if (orderer != null) {
        ordererHeight = orderer.order(channel.name(), request);
      } else if (writer == null) {
        var _ = organizations();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Publishes a {@linkplain #submit submitted} update if the test acts as the orderer, and returns
   * it.
   */
  Bytes publishUpdate(Bytes update) {
    if (orderer == null && writer == null) {
      channel.configure(update);
      publish(List.of());
    }
    return update;
  }

  /** Returns the organizations that have Hearsay nodes. */
  private Set<String> organizations() {
    Set<String> organizations =
        hearsayNodes().map(NodeContainer::mspId).collect(Collectors.toCollection(TreeSet::new));
    if (organizations.isEmpty()) {
      throw new IllegalStateException(
          "no node accepts blocks from the test: add an orderer with withOrderer, or a Hearsay"
              + " node");
    }
    return organizations;
  }

  private Stream<HearsayContainer> hearsayNodes() {
    return nodes.get().stream()
        .filter(HearsayContainer.class::isInstance)
        .map(HearsayContainer.class::cast);
  }

  private Stream<HearsayContainer> runningNodes(String mspId) {
    return hearsayNodes().filter(node -> node.takesPart() && node.mspId().equals(mspId));
  }

  /**
   * Returns the node that gets an organization's blocks when the test acts as the orderer. Of the
   * running Hearsay nodes that are not cut off from the orderer, it is the first one on the largest
   * side of any partition.
   */
  Optional<HearsayContainer> leader(String mspId) {
    return runningNodes(mspId)
        .filter(node -> !isBlocked.test(node.getNodeName(), NodeAddresses.ORDERER.name()))
        .min(
            Comparator.<HearsayContainer>comparingLong(node ->
                    unreachableFrom(node).filter(other -> other.mspId().equals(mspId)).count())
                .thenComparingLong(node -> unreachableFrom(node).count()));
  }

  private Stream<NodeContainer<?>> unreachableFrom(HearsayContainer node) {
    return nodes.get().stream()
        .filter(NodeContainer::takesPart)
        .filter(other -> isBlocked.test(node.getNodeName(), other.getNodeName()));
  }

  private void deliver(String mspId) throws IOException {
    Optional<HearsayContainer> leader = leader(mspId);
    if (leader.isPresent()) {
      deliver(leader.get());
      cutOff.remove(mspId);
    } else if (runningNodes(mspId).findAny().isPresent() && cutOff.add(mspId)) {
      LOG.warn("all running nodes of {} are isolated, so they get new blocks after heal()", mspId);
    }
  }

  /**
   * Delivers the blocks that were held back from isolated organizations. A node that has failed
   * meanwhile does not keep the network from healing.
   */
  void deliverAfterHealing() {
    for (String mspId : List.copyOf(cutOff)) {
      try {
        deliver(mspId);
      } catch (IOException e) {
        LOG.warn("{} gets its missing blocks with the next one: {}", mspId, e.getMessage());
      }
    }
  }

  /**
   * Delivers all blocks from the node's current height onward, as an orderer does. This includes
   * older blocks, because a previous leader may have died before forwarding them.
   */
  private void deliver(HearsayContainer leader) throws IOException {
    long first = Math.max(1, leader.height(channel.name()));
    for (long number = first; number < channel.height(); number++) {
      leader.publish(channel.name(), channel.block(number));
    }
  }

  /** Delivers any blocks that no node has because they were published while no node was running. */
  void deliverMissingBlocks() {
    if (orderer != null || writer != null || channel.height() == 1) {
      return;
    }
    try {
      if (highestOfNodes() >= channel.height()) {
        return;
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    publish(List.of());
  }

  /**
   * Publishes one block per payload through the given nodes.
   *
   * @throws IllegalStateException if the network has an orderer
   */
  void publish(Iterable<Bytes> payloads, List<HearsayContainer> through) {
    requireNoWriter();
    if (orderer != null) {
      throw new IllegalStateException(
          "the nodes receive their blocks from the orderer: publish without specifying nodes");
    }
    try {
      for (Bytes payload : payloads) {
        Bytes block = channel.block(channel.nextBlock(payload));
        for (HearsayContainer node : through) {
          node.publish(channel.name(), block);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Returns the number of blocks so far, including the genesis block and any blocks that contain
   * transactions from other clients. Of a writer's blocks, only those that a node has are known.
   */
  long height() {
    try {
      if (orderer == null) {
        return writer == null ? channel.height() : highestOfNodes();
      }
      if (orderer.takesPart()) {
        ordererHeight = orderer.height(channel.name());
      }
      return ordererHeight;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private long highestOfNodes() throws IOException {
    long highest = 0;
    for (NodeContainer<?> node : nodes.get()) {
      highest = Math.max(highest, node.takesPart() ? node.height(channel.name()) : 0);
    }
    return highest;
  }
}
