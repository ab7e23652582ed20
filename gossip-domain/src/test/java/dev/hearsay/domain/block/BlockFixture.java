// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block;

import dev.hearsay.domain.FeatureSettings;
import dev.hearsay.domain.block.accept.ChannelBlocks;
import dev.hearsay.domain.block.fetch.BlockFetcher;
import dev.hearsay.domain.block.serve.StateTransferResponder;
import dev.hearsay.domain.block.state.BlockExtension;
import dev.hearsay.domain.block.state.BlockStore;
import dev.hearsay.domain.compression.CompressionQueue;
import dev.hearsay.domain.connection.NodeServices;
import dev.hearsay.domain.connection.PeerAddress;
import dev.hearsay.domain.connection.Reachable;
import dev.hearsay.domain.connection.Transfer;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.event.GossipEvent.BlockRoute;
import dev.hearsay.domain.extension.HearsayBlockExtension;
import dev.hearsay.domain.id.BlockId;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.ConnectionInfo;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.ReceivedMessage;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.message.Tag;
import dev.hearsay.domain.parts.PartBudgets;
import dev.hearsay.domain.parts.PartPeers;
import dev.hearsay.domain.port.MessageCryptoService.BlockLink;
import dev.hearsay.domain.testing.FakeCodec;
import dev.hearsay.domain.testing.FakeCrypto;
import dev.hearsay.domain.testing.FakeQueues;
import dev.hearsay.domain.testing.NoCompressor;
import dev.hearsay.domain.testing.PartialMessenger;
import dev.hearsay.domain.testing.RecordedEvents;
import dev.hearsay.domain.testing.TestIdentities;
import dev.hearsay.domain.testing.TestRandomness;
import dev.hearsay.domain.testing.VirtualTime;
import dev.hearsay.domain.time.Now;
import dev.hearsay.domain.trust.BlockCheck;
import dev.hearsay.domain.trust.MessageVerifier;
import dev.hearsay.domain.trust.VerificationResult;
import dev.hearsay.domain.trust.VerifiedBlock;
import dev.hearsay.domain.trust.VerifiedMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Nodes with the blocks of one channel, in memory and in virtual time. */
public final class BlockFixture {

  public static final ChannelId CHANNEL = ChannelId.of("trade");
  public static final ChannelId OTHER = ChannelId.of("other");
  public static final int MAX_MESSAGE_BYTES = 1 << 20;

  /** A sent pull message. */
  public record Sent(String from, String to, Content content) {}

  public final VirtualTime time = new VirtualTime();
  public final FakeCodec codec = new FakeCodec();
  public final List<Sent> sent = new ArrayList<>();
  public Duration latency = Duration.ofMillis(10);
  public Predicate<Sent> lost = message -> false;

  /** How long a message takes in addition to the latency. */
  Function<Sent, Duration> delay = message -> Duration.ZERO;

  boolean peersAcceptCompression;

  private int messages;
  private final Map<PkiId, Node> nodes = new LinkedHashMap<>();

  public Node node(String name) {
    return node(name, BlockSettings.defaults());
  }

  public Node node(String name, BlockSettings settings) {
    Node node = new Node(name, settings);
    nodes.put(node.identity.pkiId(), node);
    return node;
  }

  /** The default settings with other limits; a {@code maxCount} of 0 means no limit. */
  public static BlockSettings settings(BlockSettings.Checks checks, int maxCount, int remembered) {
    return BlockSettings.defaults()
        .with(settings -> {
          BlockSettings.Store store = settings.store;
          settings.store = new BlockSettings.Store(store.maxBytes(), store.ttl(), maxCount);
          settings.checks = checks;
          settings.rememberedNumbers = remembered;
        });
  }

  public void advance(Duration duration) {
    time.advance(duration);
  }

  public void advanceMillis(long millis) {
    time.advance(Duration.ofMillis(millis));
  }

  public <C extends Content> List<C> sent(Class<C> kind) {
    return sent.stream().map(Sent::content).filter(kind::isInstance).map(kind::cast).toList();
  }

  /** A valid block. Each call returns a copy whose message has different bytes. */
  public SignedMessage block(long number) {
    return message(CHANNEL, number, FakeCrypto.block(CHANNEL, number));
  }

  /**
   * A valid block of a chain: blocks with the same name follow each other.
   *
   * @param previous the name of the chain to which the block before it belongs
   */
  public SignedMessage linked(long number, String chain, String previous) {
    return message(CHANNEL, number, FakeCrypto.linkedBlock(CHANNEL, number, chain, previous));
  }

  /** A valid block whose message has a little more than {@code size} bytes. */
  public SignedMessage block(long number, int size) {
    SignedMessage light = block(number);
    Bytes heavy = Bytes.utf8(light.envelope().payload().toUtf8() + " ".repeat(size));
    return new SignedMessage(codec.encodeAs(heavy, light.message()), light.message());
  }

  /** A block that fails verification. */
  public SignedMessage forged(long number) {
    return message(CHANNEL, number, Bytes.utf8("forged"));
  }

  public SignedMessage message(ChannelId channel, long number, Bytes block) {
    return message(
        new GossipMessage(
            0,
            channel,
            Tag.CHAN_AND_ORG,
            new Content.DataMessage(new Content.Payload(number, block, List.of()))));
  }

  public SignedMessage message(GossipMessage message) {
    Bytes payload = Bytes.utf8("message " + ++messages);
    return new SignedMessage(codec.encodeAs(payload, message), message);
  }

  /** A node that records its calls. */
  public final class Node extends PartialMessenger implements BlockPeers {
    final String name;
    public final ValidatedIdentity identity;
    public final RecordedEvents events = new RecordedEvents();
    public final ChannelBlocks blocks;
    final BlockMemory memory;
    public final BlockFetcher fetcher;
    public final BlockStore store;
    private ChannelBlocks.@Nullable Host host;

    /** The blocks that this node has in its ledger only. */
    public final Map<Long, Bytes> ledger = new LinkedHashMap<>();

    public final StateTransferResponder responder;
    public final List<Long> delivered = new ArrayList<>();
    public final List<Long> forwarded = new ArrayList<>();
    public final List<String> givenUp = new ArrayList<>();
    public final List<String> withdrawn = new ArrayList<>();

    /** All blocks below were delivered, committed or skipped. */
    public long height() {
      return blocks.past().stream()
          .filter(range -> range.from() == 0)
          .mapToLong(BlockRange::to)
          .sum();
    }

    public final List<Node> known = new ArrayList<>();
    public final List<Node> foreign = new ArrayList<>();
    public final List<Node> notified = new ArrayList<>();
    public final List<Node> tree = new ArrayList<>();
    public final Map<Node, Long> statedHeights = new LinkedHashMap<>();
    private final FakeCrypto crypto;
    private final MessageVerifier verifier;
    public Duration checkDuration = Duration.ofMillis(1);
    public Duration readDuration = Duration.ofMillis(1);
    public boolean overloaded;

    /** Whether the crypto adapter throws for the blocks of a sender. */
    public Predicate<PkiId> adapterFailsFor = sender -> false;

    public boolean connected = true;

    /** The blocks that are still being sent to every peer. */
    public final Set<Long> sending = new LinkedHashSet<>();

    public final List<Transfer> transfers = new ArrayList<>();
    public long unsentBytes;
    public int checks;
    int outOfOrder;

    /** The nonce of the last received message. */
    public long lastNonce;

    private int pushes;

    Node(String name, BlockSettings settings) {
      this.name = name;
      this.identity = TestIdentities.peer(name, TestIdentities.ORG1);
      this.crypto = new FakeCrypto(identity, TestIdentities.ORG1);
      this.verifier = new MessageVerifier(crypto, new FakeCodec());
      NodeServices<BlockTimer> services =
          new NodeServices<>(
              this,
              codec,
              time.scheduler((timer, now) -> blocks().timer(timer, now)),
              new TestRandomness(name.hashCode()),
              events,
              FeatureSettings.defaults());
      this.responder =
          new StateTransferResponder(
              services,
              crypto,
              channel -> number -> Optional.ofNullable(ledger.get(number)),
              () -> unsentBytes,
              (lane, job) -> time.after(readDuration, now -> responder().complete(job.get(), now)),
              MAX_MESSAGE_BYTES);
      this.memory = new BlockMemory(settings.checks());
      this.blocks =
          new ChannelBlocks(
              CHANNEL,
              settings,
              services,
              this,
              FakeQueues.blockVerifications(this::verify),
              responder,
              memory,
              this::attach,
              this::happened);
      this.fetcher = Objects.requireNonNull(host).fetcher();
      this.store = host.context().store();
    }

    private BlockExtension attach(ChannelBlocks.Host host) {
      this.host = host;
      BlockSettings.Checks limits = host.context().settings().checks();
      return new HearsayBlockExtension(
          host,
          new WithoutParts(),
          PartBudgets.of(limits.maxBlockBytes(), limits.maxBytes()),
          new CompressionQueue(NoCompressor.FORMAT, (lane, job) -> {}, /* isEnabled= */ true));
    }

    @Override
    public boolean isConnected(PkiId peer) {
      return connected;
    }

    @Override
    public List<Transfer> transfers() {
      return transfers;
    }

    @Override
    public long verifiedHeightOf(PkiId peer) {
      return heightClaimedBy(peer);
    }

    private StateTransferResponder responder() {
      return responder;
    }

    private ChannelBlocks blocks() {
      return blocks;
    }

    public Node knows(Node... others) {
      known.addAll(List.of(others));
      return this;
    }

    public Node started() {
      blocks.start(time.now());
      return this;
    }

    /** Publishes blocks at this node. */
    public Node has(long... numbers) {
      for (long number : numbers) {
        publish(block(number));
      }
      return this;
    }

    /** Publishes a block; returns why it is rejected. */
    public Optional<String> publish(SignedMessage message) {
      BlockLink link =
          message.content() instanceof Content.DataMessage(Content.Payload payload)
              ? crypto.linkOf(payload.block())
              : BlockLink.UNKNOWN;
      return blocks.publish(message, link, time.now());
    }

    /** The ledger has all blocks below, and their configurations are in force. */
    public void commit(long height) {
      crypto.reach(height);
      blocks.ledgerHeight(height, Bytes.EMPTY, time.now());
    }

    /** Receives a block; each call uses another sender. */
    public void push(SignedMessage message) {
      pushFrom("pusher" + pushes++, message);
    }

    public void push(long... numbers) {
      for (long number : numbers) {
        push(block(number));
      }
    }

    public void pushFrom(String peer, SignedMessage message) {
      blocks.receivePushed(
          new ReceivedMessage(
              message, TestIdentities.connectionTo(TestIdentities.peer(peer, TestIdentities.ORG2))),
          /* isFromOwnOrg= */ false,
          time.now());
    }

    public void receive(ValidatedIdentity from, GossipMessage message, Now now) {
      SignedMessage signed = new SignedMessage(Envelope.unsigned(Bytes.utf8("pull")), message);
      lastNonce = message.nonce();
      ReceivedMessage received = new ReceivedMessage(signed, TestIdentities.connectionTo(from));
      if (message.content() instanceof Content.Pull) {
        blocks.receivePull(received, now);
      } else {
        blocks.receiveStateTransfer(received, from.org().equals(identity.org()), now);
      }
    }

    public void receive(Node from, Content.Pull content) {
      receive(from.identity, new GossipMessage(0, CHANNEL, Tag.CHAN_AND_ORG, content), time.now());
    }

    public List<Rejection> rejections() {
      return events.rejections();
    }

    @Override
    public List<Reachable> ofOwnOrg() {
      return known.stream().<Reachable>map(Node::member).toList();
    }

    @Override
    public List<Reachable> ofOwnOrgAbove(long height) {
      return known.stream()
          .filter(node -> statedHeights.getOrDefault(node, 0L) > height)
          .<Reachable>map(Node::member)
          .toList();
    }

    @Override
    public List<Reachable> ofOtherOrgsAbove(long height) {
      return foreign.stream()
          .filter(node -> statedHeights.getOrDefault(node, 0L) > height)
          .<Reachable>map(Node::member)
          .toList();
    }

    @Override
    public List<Reachable> acceptingNotices() {
      return notified.stream().<Reachable>map(Node::member).toList();
    }

    @Override
    public List<Reachable> inTree() {
      return tree.stream().<Reachable>map(Node::member).toList();
    }

    @Override
    public long heightClaimedBy(PkiId peer) {
      return statedHeights.getOrDefault(nodes.get(peer), 0L);
    }

    private Reachable member() {
      return TestIdentities.member(name);
    }

    private void verify(
        BlockCheck check,
        PkiId from,
        Now now,
        BiConsumer<VerificationResult<VerifiedBlock>, Now> callback) {
      checks++;
      VerificationResult<VerifiedBlock> result =
          overloaded
              ? new VerificationResult.Failed<>(Rejection.OVERLOADED, "")
              : verifyUnlessAdapterFails(check, from);
      time.after(checkDuration, later -> callback.accept(result, later));
    }

    private VerificationResult<VerifiedBlock> verifyUnlessAdapterFails(
        BlockCheck check, PkiId from) {
      return adapterFailsFor.test(from)
          ? new VerificationResult.Failed<>(Rejection.CRYPTO_ADAPTER_FAILED, "")
          : verifier.verify(check);
    }

    private void happened(BlockEvent event, Now now) {
      switch (event) {
        case BlockEvent.Delivered(VerifiedBlock block, boolean isInOrder) -> {
          delivered.add(block.number());
          outOfOrder += isInOrder ? 0 : 1;
        }
        case BlockEvent.Skipped(BlockRange range) -> givenUp.add(text(range));
        case BlockEvent.Withdrawn(BlockRange range) -> withdrawn.add(text(range));
      }
    }

    private static String text(BlockRange range) {
      return range.from() + " to " + (range.to() - 1);
    }

    /** How each delivered block came. */
    public List<BlockRoute> routes() {
      return events.of(GossipEvent.BlockDelivered.class).stream()
          .map(GossipEvent.BlockDelivered::route)
          .filter(route -> route != BlockRoute.PUBLISHED)
          .toList();
    }

    @Override
    public void gossip(SignedMessage message, PkiId from, Now now) {
      forwarded.add(((Content.DataMessage) message.content()).payload().number());
    }

    @Override
    public boolean isSending(PkiId peer, BlockId block) {
      return sending.contains(block.number());
    }

    @Override
    public void send(PeerAddress target, GossipMessage message, Now now) {
      transmit(this, target.peer(), message);
    }

    @Override
    public void respond(ConnectionInfo to, GossipMessage message, Now now) {
      transmit(this, to.peer().pkiId(), message);
    }

    @Override
    public void respond(ConnectionInfo to, SignedMessage encoded, Now now) {
      respond(to, encoded.message(), now);
    }
  }

  private void transmit(Node from, PkiId to, GossipMessage message) {
    Sent copy = new Sent(from.name, to.value().toUtf8().trim(), message.content());
    sent.add(copy);
    Optional<Node> target = Optional.ofNullable(nodes.get(to));
    if (target.isPresent() && !lost.test(copy)) {
      time.after(
          latency.plus(delay.apply(copy)),
          now -> target.get().receive(from.identity, message, now));
    }
  }

  /** Peers that accept only whole blocks. */
  private final class WithoutParts implements PartPeers {
    @Override
    public boolean acceptsCompression(PkiId member) {
      return peersAcceptCompression;
    }

    @Override
    public PkiId self() {
      return PkiId.NONE;
    }

    @Override
    public List<Reachable> members() {
      return List.of();
    }

    @Override
    public boolean acceptLargeParts() {
      return false;
    }

    @Override
    public boolean acceptFlowControl() {
      return false;
    }

    @Override
    public long heightClaimedBy(PkiId member) {
      return 0;
    }

    @Override
    public void sign(
        GossipMessage draft,
        BiConsumer<SignedMessage, Now> onSigned,
        BiConsumer<String, Now> onFailed) {
      throw new AssertionError("no member accepts parts");
    }

    @Override
    public void verify(
        SignedMessage message,
        PkiId author,
        PkiId from,
        Now now,
        BiConsumer<VerificationResult<VerifiedMessage>, Now> callback) {
      throw new AssertionError("no member sends parts");
    }
  }
}
