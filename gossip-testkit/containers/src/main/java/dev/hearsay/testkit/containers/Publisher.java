// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import dev.hearsay.domain.id.Bytes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Publishes new blocks to a running network, either through the network's orderer or by acting as
 * the orderer.
 */
final class Publisher {
  private final ChannelOrderer channel;
  private final @Nullable FabricOrdererContainer orderer;
  private final Supplier<List<NodeContainer<?>>> nodes;

  /** The orderer's height when it was last queried. */
  private long ordererHeight = 1;

  Publisher(
      ChannelOrderer channel,
      @Nullable FabricOrdererContainer orderer,
      Supplier<List<NodeContainer<?>>> nodes) {
    this.channel = channel;
    this.orderer = orderer;
    this.nodes = nodes;
  }

  /** Publishes one block per payload to all organizations. */
  void publish(Iterable<Bytes> payloads) {
    try {
      if (orderer != null) {
        for (Bytes payload : payloads) {
          ordererHeight = orderer.order(channel.name(), channel.transaction(payload));
        }
      } else {
        List<HearsayContainer> leaders = leaders();
        payloads.forEach(channel::nextBlock);
        for (HearsayContainer leader : leaders) {
          deliver(leader);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the first running Hearsay node of each organization. */
  private List<HearsayContainer> leaders() {
    if (nodes.get().stream().noneMatch(HearsayContainer.class::isInstance)) {
      throw new IllegalStateException(
          "no node accepts blocks from the test: add an orderer with withOrderer, or a Hearsay"
              + " node");
    }
    Set<String> organizations = new HashSet<>();
    return nodes.get().stream()
        .filter(node -> node instanceof HearsayContainer && node.takesPart())
        .filter(node -> organizations.add(node.mspId()))
        .map(HearsayContainer.class::cast)
        .toList();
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
    if (orderer != null || channel.height() == 1) {
      return;
    }
    try {
      for (NodeContainer<?> node : nodes.get()) {
        if (node.height(channel.name()) >= channel.height()) {
          return;
        }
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
   * transactions from other clients.
   */
  long height() {
    if (orderer == null) {
      return channel.height();
    }
    try {
      if (orderer.takesPart()) {
        ordererHeight = orderer.height(channel.name());
      }
      return ordererHeight;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
