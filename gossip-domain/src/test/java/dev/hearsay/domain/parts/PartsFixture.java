// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.parts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.FeatureSettings;
import dev.hearsay.domain.compression.CompressionQueue;
import dev.hearsay.domain.connection.NodeServices;
import dev.hearsay.domain.connection.PeerAddress;
import dev.hearsay.domain.connection.Reachable;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.ReceivedMessage;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.message.Tag;
import dev.hearsay.domain.msgstore.MemoryBudget;
import dev.hearsay.domain.parts.PartMessage.Announcement;
import dev.hearsay.domain.parts.PartMessage.Part;
import dev.hearsay.domain.port.Scheduler;
import dev.hearsay.domain.testing.FakeCodec;
import dev.hearsay.domain.testing.FakeCrypto;
import dev.hearsay.domain.testing.NoCompressor;
import dev.hearsay.domain.testing.PartialMessenger;
import dev.hearsay.domain.testing.RecordedEvents;
import dev.hearsay.domain.testing.TestIdentities;
import dev.hearsay.domain.testing.TestRandomness;
import dev.hearsay.domain.testing.VirtualTime;
import dev.hearsay.domain.time.Now;
import dev.hearsay.domain.trust.MessageCheck;
import dev.hearsay.domain.trust.MessageVerifier;
import dev.hearsay.domain.trust.VerificationResult;
import dev.hearsay.domain.trust.VerifiedMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Members that exchange parts in memory and in virtual time. Every message takes a millisecond. */
final class PartsFixture {

  static final ChannelId CHANNEL = ChannelId.of("trade");
  static final int MAX_BYTES = 4_000_000;

  /** Four shares of four parts, if there are four other members. */
  static final int BLOCK_BYTES = 160_000;

  private static final Duration STEP = Duration.ofMillis(1);

  record Sent(Node from, Node to, PartMessage message) {

    boolean isPart() {
      return message instanceof Part;
    }
  }

  final VirtualTime time = new VirtualTime();
  final FakeCodec messages = new FakeCodec();
  final PartCodec codec = new PartCodec(CHANNEL, messages, MAX_BYTES);
  final List<Sent> sent = new ArrayList<>();
  final List<Node> nodes = new ArrayList<>();
  Predicate<Sent> lost = message -> false;

  private final Set<Bytes> validBlocks = new HashSet<>();
  private final Random random = new Random(1);

  /** The PKI-IDs ascend in the order of the calls. */
  Node node() {
    return node(4L * MAX_BYTES);
  }

  Node node(long maxPartBytes) {
    return node(new PartBudgets(new MemoryBudget(maxPartBytes), new MemoryBudget(MAX_BYTES)));
  }

  /**
   * Adds a node that shares its memory with nodes in other fixtures, which act as its other
   * channels.
   */
  Node node(PartBudgets budgets) {
    Node node = new Node("node" + nodes.size(), budgets);
    nodes.add(node);
    return node;
  }

  void advanceMillis(long millis) {
    time.advance(Duration.ofMillis(millis));
  }

  long partsSent(Predicate<Sent> which) {
    return sent.stream().filter(Sent::isPart).filter(which).count();
  }

  SignedMessage block(long number) {
    return block(number, BLOCK_BYTES);
  }

  SignedMessage block(long number, int size) {
    SignedMessage block = invalidBlock(number, size);
    validBlocks.add(block.envelope().payload());
    return block;
  }

  SignedMessage invalidBlock(long number, int size) {
    byte[] bytes = new byte[size];
    random.nextBytes(bytes);
    Content data = new Content.DataMessage(new Content.Payload(number, Bytes.EMPTY, List.of()));
    GossipMessage message = new GossipMessage(0, CHANNEL, Tag.CHAN_AND_ORG, data);
    return new SignedMessage(messages.encodeAs(Bytes.wrap(bytes), message), message);
  }

  private static long numberOf(SignedMessage block) {
    return ((Content.DataMessage) block.content()).payload().number();
  }

  /** The parts of a block as {@code source} would deal them, for tests that misbehave. */
  List<Part> split(Node source, long number, SignedMessage block) {
    Bytes whole = block.envelope().payload();
    Layout layout = Layout.of(whole.length(), nodes.size() - 1);
    List<Bytes> pieces = layout.split(whole);
    MerkleTree tree = new MerkleTree(pieces);
    Manifest manifest =
        new Manifest(number, source.self(), tree.root(), layout, source.acceptsCompression);
    Announcement announcement = new Announcement(manifest, source.signed(codec.draft(manifest)));
    return IntStream.range(0, pieces.size())
        .mapToObj(i -> new Part(announcement, i, pieces.get(i), tree.proofOf(i), true))
        .toList();
  }

  /** A member, with the channel around its {@link BlockParts}. */
  final class Node extends PartialMessenger implements PartPeers, BlockParts.Owner {

    final RecordedEvents events = new RecordedEvents();
    final BlockParts parts;
    final List<Long> delivered = new ArrayList<>();
    final List<Long> pushedWhole = new ArrayList<>();
    int abandoned;
    long claimedHeight;
    boolean canSign = true;
    boolean acceptsLargeParts = true;
    boolean acceptsFlowControl = true;
    boolean hasRoomForAssembled = true;
    boolean acceptsCompression;
    int compressionJobs;
    private final CompressionQueue compression =
        new CompressionQueue(
            NoCompressor.FORMAT,
            (lane, job) -> time.after(STEP, now -> compressed(job.get(), now)),
            /* isEnabled= */ true);

    /** How many more parts the send queues take. */
    int room = Integer.MAX_VALUE;

    private final String name;
    private final ValidatedIdentity identity;
    private final Set<Long> held = new HashSet<>();

    private Node(String name, PartBudgets budgets) {
      this.name = name;
      this.identity = TestIdentities.peer(name, TestIdentities.ORG1);
      Scheduler<BlockParts.Tick> timers = time.scheduler((tick, now) -> parts().tick(now));
      NodeServices<BlockParts.Tick> services =
          new NodeServices<>(
              this, messages, timers, new TestRandomness(1), events, FeatureSettings.defaults());
      this.parts =
          new BlockParts(CHANNEL, MAX_BYTES, MAX_BYTES, budgets, services, this, compression, this);
    }

    private BlockParts parts() {
      return parts;
    }

    private void compressed(CompressionQueue.Completed result, Now now) {
      compressionJobs++;
      compression.complete(result, now);
    }

    void has(long number) {
      held.add(number);
    }

    void publish(SignedMessage block) {
      has(numberOf(block));
      parts.offer(block, numberOf(block), PkiId.NONE, nodes.size() - 1, time.now());
    }

    void receive(Node from, Part part) {
      receive(from, codec.encode(part));
    }

    void receive(Node from, SignedMessage message) {
      ReceivedMessage received =
          new ReceivedMessage(message, TestIdentities.connectionTo(from.identity));
      assertThat(BlockParts.isPartMessage(message.message())).isTrue();
      parts.receive(received, time.now());
    }

    /** The sources of the rejections for a reason. */
    List<String> blamed(Rejection reason) {
      return events.of(GossipEvent.Rejected.class).stream()
          .filter(rejected -> rejected.reason() == reason)
          .map(GossipEvent.Rejected::source)
          .toList();
    }

    String id() {
      return self().toString();
    }

    SignedMessage signed(GossipMessage draft) {
      Bytes payload = messages.encode(draft);
      return new SignedMessage(
          Envelope.signed(payload, FakeCrypto.signature(self(), payload)), draft);
    }

    @Override
    public PkiId self() {
      return identity.pkiId();
    }

    @Override
    public List<Reachable> members() {
      return nodes.stream()
          .filter(other -> !other.equals(this))
          .<Reachable>map(other -> TestIdentities.member(other.name))
          .toList();
    }

    @Override
    public boolean acceptLargeParts() {
      return nodes.stream().allMatch(node -> node.acceptsLargeParts);
    }

    @Override
    public boolean acceptFlowControl() {
      return nodes.stream().allMatch(node -> node.acceptsFlowControl);
    }

    @Override
    public boolean acceptsCompression(PkiId member) {
      return find(member).acceptsCompression;
    }

    @Override
    public long heightClaimedBy(PkiId member) {
      return find(member).claimedHeight;
    }

    @Override
    public void sign(
        GossipMessage draft,
        BiConsumer<SignedMessage, Now> onSigned,
        BiConsumer<String, Now> onFailed) {
      time.after(
          STEP,
          canSign
              ? now -> onSigned.accept(signed(draft), now)
              : now -> onFailed.accept("locked", now));
    }

    @Override
    public void verify(
        SignedMessage message,
        PkiId author,
        PkiId from,
        Now now,
        BiConsumer<VerificationResult<VerifiedMessage>, Now> callback) {
      ValidatedIdentity signer = find(author).identity;
      VerificationResult<VerifiedMessage> result =
          new MessageVerifier(new FakeCrypto(identity, TestIdentities.ORG1), messages)
              .verify(
                  new MessageCheck(message, author, new MessageCheck.Signer.Known(signer)),
                  now.wall(),
                  false);
      time.after(STEP, later -> callback.accept(result, later));
    }

    @Override
    public boolean isPast(long number) {
      return held.contains(number);
    }

    @Override
    public boolean hasRoomFor(long number, PkiId source) {
      return hasRoomForAssembled;
    }

    @Override
    public void assembled(SignedMessage block, PkiId source, Now now) {
      time.after(
          STEP,
          later -> {
            if (!validBlocks.contains(block.envelope().payload())) {
              parts.invalid(source, later);
              return;
            }
            parts.valid(numberOf(block), source);
            if (held.add(numberOf(block))) {
              delivered.add(numberOf(block));
            }
          });
    }

    @Override
    public boolean rejectsSize(long number, int bytes, PkiId source) {
      return bytes > MAX_BYTES;
    }

    @Override
    public void abandoned(Now now) {
      abandoned++;
    }

    @Override
    public boolean hasRoomForBlocks(PkiId peer) {
      return room > 0;
    }

    @Override
    public void gossip(SignedMessage message, PkiId from, Now now) {
      pushedWhole.add(numberOf(message));
    }

    @Override
    public void send(PeerAddress target, SignedMessage encoded, Now now) {
      Sent copy = new Sent(this, find(target.peer()), codec.decode(encoded).orElseThrow());
      sent.add(copy);
      room -= copy.isPart() ? 1 : 0;
      if (!lost.test(copy)) {
        time.after(STEP, later -> copy.to().receive(this, encoded));
      }
    }

    private Node find(PkiId peer) {
      return nodes.stream().filter(node -> node.self().equals(peer)).findFirst().orElseThrow();
    }
  }
}
