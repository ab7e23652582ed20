// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.testing;

import dev.hearsay.application.base.ReorderBuffer;
import dev.hearsay.application.eventloop.LoopScope;
import dev.hearsay.application.follower.ChannelGossip;
import dev.hearsay.application.follower.Follower;
import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.node.NodeView;
import dev.hearsay.application.node.Reply;
import dev.hearsay.domain.block.RequiredBlocks;
import dev.hearsay.domain.block.missing.Arrival;
import dev.hearsay.domain.channel.BlockSupply;
import dev.hearsay.domain.channel.ChannelPeer;
import dev.hearsay.domain.channel.ChannelViews;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.connection.PeerAddress;
import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Content.LeadershipMessage;
import dev.hearsay.domain.message.Content.Payload;
import dev.hearsay.domain.message.Content.RemoteStateRequest;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.BlockReader;
import dev.hearsay.domain.port.GossipMetrics;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A gossip node that records what it is told. All of its peers are in the local organization. */
public final class FakeGossip implements ChannelGossip {
  /** The sequence number of the configuration in each successful join. */
  public final List<Long> joins = new ArrayList<>();

  public final List<Long> published = new ArrayList<>();
  public final List<LeadershipMessage> sent = new ArrayList<>();
  public final List<GossipEvent.Rejected> rejections = new ArrayList<>();

  public final Map<String, Boolean> measured = new TreeMap<>();

  /** The responses that are held back while {@link #isSilent} is set. */
  public final List<Runnable> lateResponses = new ArrayList<>();

  /** The peers that are sending a large message. */
  public final List<PkiId> responding = new ArrayList<>();

  /** The live members that are not in the channel. */
  public final List<String> outsiders = new ArrayList<>();

  /** Completes when the network is ready for more blocks. */
  public CompletableFuture<Void> network = CompletableFuture.completedFuture(null);

  /** The number of channels that the node reports while it is in this channel. */
  public int channels = 1;

  /** Why the node has rejected the latest copy of the next block. */
  public @Nullable Rejection rejection;

  /** Whether all peers that report the next block have denied it. */
  public boolean isDenied;

  public long offeredHeight;
  public boolean isSilent;
  public long reportedHeight;
  public long provenHeight;
  public long maxFetchedBytes = Long.MAX_VALUE;
  public long maxWaitingBytes = Long.MAX_VALUE;
  public @Nullable RuntimeException fetchFailure;
  public @Nullable RuntimeException joinFailure;
  public @Nullable RuntimeException publishFailure;
  public Consumer<LeadershipMessage> candidate = message -> {};

  private final ChainCrypto crypto;
  private final Map<String, Peer> peers = new TreeMap<>();
  private BlockReader served = number -> Optional.empty();
  private @Nullable ChannelConfig config;
  private @Nullable Follower follower;

  private final class Metrics implements GossipMetrics {
    @Override
    public void on(GossipEvent event) {
      switch (event) {
        case GossipEvent.Rejected rejected -> rejections.add(rejected);
        case GossipEvent.StandingIn changed -> measured.put("standing in", changed.standingIn());
        case GossipEvent.WatchingOrderer changed -> measured.put("watching", changed.watching());
        default -> {}
      }
    }
  }

  private record Peer(long from, long height, LongFunction<Bytes> blocks) {}

  FakeGossip(ChainCrypto crypto) {
    this.crypto = crypto;
  }

  /** Adds or replaces a peer that has the blocks from {@code from} up to its height. */
  public void peer(String name, long from, long height, LongFunction<Bytes> blocks) {
    peers.put(name, new Peer(from, height, blocks));
  }

  public void removePeer(String name) {
    peers.remove(name);
  }

  /** Delivers blocks that the node has verified, as one batch. */
  public void deliver(Bytes... blocks) {
    for (Bytes block : blocks) {
      long number = Chain.Block.parse(block).number();
      provenHeight = Math.max(provenHeight, number + 1);
      follower().add(new ReorderBuffer.Item(number, block));
    }
    follower().force();
  }

  public Follower follower() {
    return Objects.requireNonNull(follower);
  }

  public boolean isInChannel() {
    return config != null;
  }

  /** Returns the configuration with which the node is in the channel. */
  public ChannelConfig config() {
    return Objects.requireNonNull(config);
  }

  /** Returns the numbers of the blocks that other peers can get from this node. */
  public List<Long> served() {
    return LongStream.range(0, 100)
        .filter(number -> served.read(number).isPresent())
        .boxed()
        .toList();
  }

  @Override
  public NodeView view() {
    List<ChannelPeer> others =
        peers.entrySet().stream()
            .map(peer -> channelPeer(peer.getKey(), peer.getValue().height()))
            .toList();
    return new NodeView(
        channelPeer("local", 0).member(),
        Chain.ORG,
        Stream.concat(others.stream(), outsiders.stream().map(name -> channelPeer(name, 0)))
            .map(ChannelPeer::member)
            .toList(),
        List.of(),
        peers.keySet().stream().map(ChainCrypto::identity).toList(),
        config == null
            ? List.of()
            : Collections.nCopies(
                channels, ChannelViews.of(config, reportedHeight, provenHeight, others)),
        0,
        /* stopped= */ false);
  }

  private static ChannelPeer channelPeer(String name, long height) {
    Envelope none = Envelope.unsigned(Bytes.EMPTY);
    var member =
        new NetworkMember(
            new PkiId(Bytes.utf8(name)), Endpoint.of(name, 7051), Endpoint.NONE, Bytes.EMPTY, none);
    return new ChannelPeer(
        member, new Content.Properties(height, /* leftChannel= */ false, List.of()), none);
  }

  @Override
  public CompletionStage<List<PkiId>> respondingPeers(Duration requestAge) {
    return CompletableFuture.completedStage(List.copyOf(responding));
  }

  @Override
  public CompletionStage<List<Payload>> fetch(PeerAddress address, RemoteStateRequest range) {
    Peer peer = Objects.requireNonNull(peers.get(address.peer().value().toUtf8()));
    List<Payload> blocks =
        LongStream.rangeClosed(
                Math.max(range.first(), peer.from()), Math.min(range.last(), peer.height() - 1))
            .mapToObj(number -> new Payload(number, peer.blocks().apply(number), List.of()))
            .toList();
    CompletableFuture<List<Payload>> response = new CompletableFuture<>();
    if (fetchFailure != null) {
      response.completeExceptionally(fetchFailure);
    } else if (isSilent) {
      lateResponses.add(() -> response.complete(blocks));
    } else {
      response.complete(blocks);
    }
    return response;
  }

  @Override
  public CompletionStage<Void> join(ChannelConfig next) {
    return unless(
        joinFailure,
        () -> {
          config = next;
          crypto.present = next.sequence();
          joins.add(next.sequence());
        });
  }

  @Override
  public CompletionStage<Void> leave() {
    return unless(null, () -> config = null);
  }

  @Override
  public CompletionStage<Void> publish(long number, Bytes block) {
    return unless(publishFailure, () -> published.add(number)).thenCompose(sent -> network);
  }

  @Override
  public CompletionStage<Void> publish(
      long number, Bytes block, CompletableFuture<Reply> accepted) {
    accepted.complete(new Reply.Done());
    return publish(number, block);
  }

  @Override
  public CompletionStage<Void> updateHeight(long height, Bytes lastHash) {
    return unless(null, () -> ledgerGrew(height, lastHash, height));
  }

  private static CompletionStage<Void> unless(@Nullable RuntimeException failure, Runnable action) {
    return failure == null
        ? CompletableFuture.runAsync(action, Runnable::run)
        : CompletableFuture.failedStage(failure);
  }

  @Override
  public void ledgerGrew(long height, Bytes lastHash, long advertised) {
    reportedHeight = height;
    offeredHeight = advertised;
  }

  @Override
  public long maxFetchedBytes() {
    return maxFetchedBytes;
  }

  @Override
  public long maxWaitingBytes() {
    return maxWaitingBytes;
  }

  @Override
  public ChannelId channel() {
    return Chain.CHANNEL;
  }

  @Override
  public GossipMetrics metrics() {
    return new Metrics();
  }

  @Override
  public void serve(BlockReader ledger) {
    served = ledger;
  }

  @Override
  public void require(RequiredBlocks blocks) {}

  @Override
  public CompletionStage<Reply> request(Command command) {
    return CompletableFuture.completedStage(
        command instanceof Command.InspectSupply
            ? new Reply.Supply(
                new BlockSupply(
                    responding.isEmpty() ? Arrival.MISSING : Arrival.ARRIVING,
                    rejection,
                    isDenied,
                    List.of()))
            : new Reply.Done());
  }

  @Override
  public void gossip(LeadershipMessage message) {
    sent.add(message);
  }

  @Override
  public void subscribe(Follower next) {
    follower = next;
  }

  @Override
  public void subscribe(LoopScope scope, Consumer<LeadershipMessage> handler) {
    candidate = message -> scope.call(() -> handler.accept(message));
  }
}
