// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.commit;

import dev.hearsay.application.base.ReorderBuffer.Item;
import dev.hearsay.application.eventloop.LoopScope;
import dev.hearsay.application.follower.ChannelGossip;
import dev.hearsay.application.follower.Follower;
import dev.hearsay.application.node.ChannelMessage;
import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.node.Interest;
import dev.hearsay.application.node.Load;
import dev.hearsay.application.node.NodeView;
import dev.hearsay.application.node.Output;
import dev.hearsay.application.node.Reply;
import dev.hearsay.application.service.CommandSender;
import dev.hearsay.domain.block.BlockEvent;
import dev.hearsay.domain.block.BlockRange;
import dev.hearsay.domain.block.RequiredBlocks;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.connection.PeerAddress;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Content.LeadershipMessage;
import dev.hearsay.domain.message.Content.Payload;
import dev.hearsay.domain.message.Content.RemoteStateRequest;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Tag;
import dev.hearsay.domain.port.BlockReader;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.trust.MessageSigner;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.Simulation;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Connects the state machines of one channel to one process of a simulated node. Once that process
 * has ended, commands have no effect and never complete.
 */
public class SimulatedGossip implements ChannelGossip {

  private final Simulation simulation;
  private final SimulatedNode node;
  private final ChannelId channel;
  private final SimulatedLoop loop;
  private final Map<Long, CompletableFuture<Reply>> awaited = new HashMap<>();
  private final Map<Long, Consumer<Output>> subscribers = new HashMap<>();

  private NodeView view;

  /** Creates a connection. Pass the node's outputs to {@link #told}. */
  public SimulatedGossip(
      Simulation simulation, SimulatedNode node, ChannelId channel, SimulatedLoop loop) {
    this.simulation = simulation;
    this.node = node;
    this.channel = channel;
    this.loop = loop;
    this.view = node.view();
  }

  /**
   * Handles an output from the node. The node is in the middle of a step, so this defers all work.
   */
  public void told(Output output) {
    switch (output) {
      case Output.Replied(long ticket, Reply reply) when ticket != 0 ->
          simulation.plan(Duration.ZERO, () -> loop.call(() -> complete(ticket, reply)));
      case Output.Delivered(long id, var _) -> deliver(id, output);
      case Output.OfBlocks(long id, var _, var event) -> deliver(id, output);
      default -> {}
    }
  }

  /** Completes a request off the loop, because a blocked loop must not hold up other callers. */
  private void complete(long ticket, Reply reply) {
    Optional.ofNullable(awaited.remove(ticket)).ifPresent(to -> to.complete(reply));
  }

  private void deliver(long subscription, Output output) {
    Optional.ofNullable(subscribers.get(subscription)).ifPresent(to -> to.accept(output));
  }

  @Override
  public CompletionStage<Reply> request(Command command) {
    CompletableFuture<Reply> reply = new CompletableFuture<>();
    loop.emit(() -> awaited.put(node.command(command), reply));
    return reply.thenApply(CommandSender::orThrow);
  }

  private CompletionStage<Void> execute(Command command) {
    return request(command).thenAccept(reply -> {});
  }

  private void send(Command command) {
    loop.emit(() -> node.command(command));
  }

  @Override
  public ChannelId channel() {
    return channel;
  }

  @Override
  public NodeView view() {
    loop.call(() -> view = node.view());
    return view;
  }

  /** Events do not need to be reported, because the invariants check the ledgers. */
  @Override
  public GossipMetrics metrics() {
    return event -> {};
  }

  @Override
  public CompletionStage<Void> join(ChannelConfig config) {
    return execute(new Command.JoinChannel(config, /* mayBeRemoved= */ true));
  }

  @Override
  public CompletionStage<Void> leave() {
    return execute(new Command.LeaveChannel(channel));
  }

  @Override
  public void serve(BlockReader ledger) {
    node.serveBlocks(channel, ledger);
  }

  @Override
  public void require(RequiredBlocks blocks) {
    send(new Command.RequireEveryBlock(channel, blocks));
  }

  @Override
  public CompletionStage<Void> updateHeight(long height, Bytes lastHash) {
    return execute(new Command.UpdateLedgerHeight(channel, height, lastHash));
  }

  @Override
  public void ledgerGrew(long height, Bytes lastHash, long advertised) {
    send(new Command.UpdateLedgerHeight(channel, height, lastHash, advertised));
  }

  @Override
  public CompletionStage<Void> publish(long number, Bytes block) {
    return execute(simulation.gossip(channel, number, block));
  }

  @Override
  public void gossip(LeadershipMessage message) {
    MessageSigner signer = new MessageSigner(node.crypto(), simulation.codec());
    GossipMessage inChannel = new GossipMessage(0, channel, Tag.CHAN_AND_ORG, message);
    send(new Command.Gossip(signer.sign(inChannel, Optional.empty())));
  }

  @Override
  public CompletionStage<List<PkiId>> respondingPeers(Duration requestAge) {
    return request(new Command.ListResponding(requestAge))
        .thenApply(reply -> ((Reply.Responding) reply).peers());
  }

  @Override
  public CompletionStage<List<Payload>> fetch(PeerAddress peer, RemoteStateRequest range) {
    return request(new Command.FetchBlocks(channel, peer, range))
        .thenApply(reply -> ((Reply.Fetched) reply).blocks());
  }

  @Override
  public void subscribe(Follower follower) {
    subscribe(
        Content.DataMessage.class,
        follower.scope(),
        follower::receive,
        output -> {
          switch (output) {
            case Output.Delivered(long id, ChannelMessage message) -> {
              Payload block = ((Content.DataMessage) message.content()).payload();
              Command read = new Command.SubscriberRead(id, loadOf(message), Load.NONE);
              follower.add(new Item(block.number(), block.block(), () -> send(read)));
            }
            case Output.OfBlocks(var id, var name, BlockEvent.Skipped(BlockRange range)) ->
                follower.giveUp(range.from(), range.to());
            case Output.OfBlocks(var id, var name, BlockEvent.Withdrawn(BlockRange range)) ->
                follower.withdraw(range.from(), range.to());
            default -> {}
          }
        });
  }

  @Override
  public void subscribe(LoopScope scope, Consumer<LeadershipMessage> handler) {
    subscribe(
        LeadershipMessage.class,
        scope,
        scope::execute,
        output -> {
          if (output instanceof Output.Delivered(long id, ChannelMessage message)) {
            send(new Command.SubscriberRead(id, Load.NONE, loadOf(message)));
            handler.accept((LeadershipMessage) message.content());
          }
        });
  }

  private void subscribe(
      Class<? extends Content> type, LoopScope scope, Executor reader, Consumer<Output> handler) {
    long id = node.newSubscriptionId();
    subscribers.put(id, output -> reader.execute(() -> handler.accept(output)));
    send(new Command.Subscribe(id, new Interest(List.of(type), channel)));
    scope.onClose(() -> send(new Command.Unsubscribe(id)));
  }

  private static Load loadOf(ChannelMessage message) {
    return new Load(1, message.signed().weight());
  }
}
