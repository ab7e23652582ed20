// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.operate;

import dev.hearsay.application.base.Closer;
import dev.hearsay.application.base.SetupException;
import dev.hearsay.domain.discovery.Seed;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.peer.startup.FullNode;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The use case that starts a peer's node, and replaces it when {@link CredentialRenewal} has found
 * new keys or certificates. A node with a new certificate is a different member of the network, so
 * it contacts its bootstrap peers and a few members of each organization that its predecessor knew.
 * It also publishes the last few blocks from the admin API again, which may not have reached any
 * peer. The channels and their ledgers stay open. Admin requests that are running finish first, and
 * later ones wait for the new node. Calls must not be concurrent.
 *
 * @param statuses creates the channel statuses of the node with the given PKI-ID
 * @param onFailure receives the reason if a node fails, or if a replacement cannot start
 */
public record ReplaceNode(
    NodeHolder current,
    NodeFactory factory,
    PublishedBlocks published,
    Function<PkiId, ChannelStatuses> statuses,
    Consumer<Throwable> onFailure) {

  /** Starts the first node, which also joins the channels that operators have added earlier. */
  public void startFirst(NodeFactory.Prepared first, SuperviseChannels supervisor) {
    current.set(() -> start(first, supervisor::check));
  }

  /**
   * Prepares the next node at the same port, while the current one keeps running.
   *
   * @return the action that replaces the current node
   * @throws RuntimeException if the new keys and certificates cannot be used
   */
  public Runnable prepare() {
    NodeFactory.Prepared next = factory.prepare(current.get().port());
    return () -> {
      // Admin requests wait until this call returns.
      current.set(() -> replace(current.get(), next));
      factory.replaced();
    };
  }

  /** The old node must free its port first, so there is no way back if the new one fails. */
  private NodeGeneration replace(NodeGeneration old, NodeFactory.Prepared next) {
    try {
      List<Seed> contacts = old.contacts();
      old.full().expectSuccessor(); // Closing then resets the gauges.
      old.close();
      return start(
          next,
          node -> {
            contacts.forEach(node.service()::contact);
            published.republish(node.commitService());
          });
    } catch (RuntimeException e) {
      onFailure.accept(
          new SetupException(
              "it cannot continue with its new keys and certificates: " + e.getMessage(), e));
      throw e;
    }
  }

  private NodeGeneration start(NodeFactory.Prepared prepared, Consumer<FullNode> whenJoined) {
    Closer own = new Closer();
    try {
      FullNode node = prepared.serve(own);
      node.joinChannels();
      whenJoined.accept(node);
      ChannelStatuses channels = statuses.apply(prepared.self().pkiId());
      own.register(channels.watchLeaders(node.service()));
      var _ =
          node.service()
              .termination()
              .whenComplete((stopped, failure) -> {
                if (failure != null) {
                  onFailure.accept(failure);
                }
              });
      return new NodeGeneration(node, prepared.self(), prepared.port(), channels, own);
    } catch (Throwable e) {
      own.closeAfter(e);
      throw e;
    }
  }
}
