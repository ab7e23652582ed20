// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.fault;

import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.node.Interest;
import dev.hearsay.domain.discovery.Seed;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PeerTime;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Tag;
import dev.hearsay.testkit.simulation.SimulatedNode;
import java.time.Duration;

/**
 * A misbehaving application. It subscribes to everything but never reads any messages. It gossips
 * an unsigned leadership message, a request that must not be gossiped, and conflicting genesis
 * blocks. It also uses a node from another organization as a bootstrap peer. The application leaves
 * all of its channels halfway through the fault and rejoins them when the fault ends.
 */
final class CarelessEmbedder {

  private static final Duration INTERVAL = Duration.ofSeconds(2);

  /**
   * The first subscription ID, chosen to be far above the IDs that well-behaved applications use.
   */
  private static final long FIRST_SUBSCRIPTION = 1_000_000;

  private final FaultContext context;
  private final SimulatedNode node;
  private final int start;
  private final long subscription;
  private long sequence;
  private boolean ended;

  CarelessEmbedder(FaultContext context) {
    this.context = context;
    this.node = context.target();
    this.start = node.starts();
    this.subscription = FIRST_SUBSCRIPTION + context.simulation().elapsed().toNanos();
  }

  /** Starts to misbehave, and returns the action that ends the fault. */
  Runnable begin() {
    command(new Command.Subscribe(subscription, Interest.EVERYTHING));
    context.simulation().nodes().stream()
        .filter(other -> !other.org().equals(node.org()))
        .map(foreigner -> foreigner.self().externalEndpoint())
        .filter(endpoint -> !endpoint.isNone())
        .reduce((_, last) -> last)
        .ifPresent(endpoint -> command(new Command.Connect(new Seed.Bootstrap(endpoint))));
    context.plan(context.fault().length().dividedBy(2), this::leaveChannels);
    gossipRepeatedly();
    return this::end;
  }

  private void command(Command command) {
    if (node.isRunning() && node.starts() == start) {
      node.command(command);
      context.count();
    }
  }

  private void leaveChannels() {
    node.configurations().keySet().forEach(channel -> command(new Command.LeaveChannel(channel)));
  }

  private void gossipRepeatedly() {
    if (ended) {
      return;
    }
    for (ChannelId channel : node.configurations().keySet()) {
      PeerTime time = new PeerTime(1, ++sequence);
      gossip(channel, Tag.CHAN_AND_ORG, new Content.LeadershipMessage(node.pkiId(), time, false));
      gossip(channel, Tag.CHAN_ONLY, new Content.RemoteStateRequest(1, 2));
      gossipGenesisBlock(channel);
    }
    context.plan(INTERVAL, this::gossipRepeatedly);
  }

  /**
   * Gossips a genesis block. Each call uses different transactions, so each block conflicts with
   * the previous one.
   */
  private void gossipGenesisBlock(ChannelId channel) {
    Bytes transactions = Bytes.utf8("configuration " + sequence);
    Bytes block = context.simulation().authority().newBlock(channel, 0, Bytes.EMPTY, transactions);
    command(context.simulation().gossip(channel, 0, block));
  }

  private void gossip(ChannelId channel, Tag tag, Content content) {
    GossipMessage message = new GossipMessage(0, channel, tag, content);
    command(new Command.Gossip(context.simulation().unsigned(message)));
  }

  private void end() {
    ended = true;
    command(new Command.Unsubscribe(subscription));
    node.configurations().values().forEach(config -> command(new Command.JoinChannel(config)));
  }
}
