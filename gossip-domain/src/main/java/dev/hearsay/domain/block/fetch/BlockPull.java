// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block.fetch;

import dev.hearsay.domain.block.BlockName;
import dev.hearsay.domain.block.BlockPeers;
import dev.hearsay.domain.block.missing.BlockRequests;
import dev.hearsay.domain.block.missing.MissingBlocks;
import dev.hearsay.domain.block.serve.BlockServer;
import dev.hearsay.domain.block.state.BlockContext;
import dev.hearsay.domain.block.state.BlockGate;
import dev.hearsay.domain.block.state.BlockStore;
import dev.hearsay.domain.block.state.DeliveredBlocks;
import dev.hearsay.domain.block.state.LookAhead;
import dev.hearsay.domain.block.state.OversizedBlocks;
import dev.hearsay.domain.block.state.PendingBlocks;
import dev.hearsay.domain.block.state.UnverifiedSenders;
import dev.hearsay.domain.connection.Reachable;
import dev.hearsay.domain.connection.Rejections;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.ConnectionInfo;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Decoded;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.message.TagRules;
import dev.hearsay.domain.port.MessageCodec;
import dev.hearsay.domain.pull.PullItem;
import dev.hearsay.domain.pull.PullMediator;
import dev.hearsay.domain.time.Now;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Adapts the {@link dev.hearsay.domain.pull.PullEngine} to pull recent blocks.
 *
 * <p>Each block in an update is checked separately, so a bad block does not affect the others. A
 * Hearsay node starts a pull with a {@code hello} message that carries the height below which the
 * node has no missing blocks. Other Hearsay nodes can then offer it every block that it needs.
 * Peers that do not send a height are offered the newest eleven blocks.
 *
 * <p>A large response can arrive after its pull round has ended, so requests are also recorded in
 * {@link BlockRequests}.
 *
 * <p>While a block is overdue, rounds run back to back. If they return no blocks, the delay between
 * them starts at 200 ms and doubles up to the pull interval. Requests go out as soon as any digest
 * lists a missing block, because waiting for a dead peer's digest would delay each round by a
 * second.
 */
final class BlockPull implements PullMediator {

  /** Receives pulled blocks and decides which blocks are wanted. */
  interface Receiver {

    /** Returns whether the block would be accepted and is not already in transit. */
    boolean wants(long number, Now now);

    /** Called when a requested block arrives. */
    void pulled(long number, SignedMessage block, PkiId from, Now now);

    /**
     * Called when a peer has sent a complete list of its blocks.
     *
     * @param lowest the lowest listed number at or above the delivered height, or the highest
     *     possible number if there is none
     */
    void listed(PkiId peer, long lowest, Now now);

    /** Returns whether any block is overdue. */
    boolean isBehind();
  }

  private final ChannelId channel;
  private final int maxBlockBytes;
  private final OversizedBlocks oversized;
  private final UnverifiedSenders unverified;
  private final int maxNames;
  private final int inFlightLimit;
  private final MessageCodec codec;
  private final Rejections rejections;
  private final BlockPeers peers;
  private final DeliveredBlocks delivered;
  private final PendingBlocks pending;
  private final BlockStore store;
  private final MissingBlocks missing;
  private final BlockRequests requests;
  private final BlockGate gate;
  private final LookAhead lookAhead;
  private final BlockServer server;
  private final Receiver receiver;

  /** The number of wanted blocks in the digest that is being handled. */
  private long offered;

  BlockPull(
      BlockContext context,
      MissingBlocks missing,
      BlockRequests requests,
      BlockServer server,
      Receiver receiver) {
    this.channel = context.channel();
    this.maxBlockBytes = context.settings().checks().maxBlockBytes();
    this.oversized = context.gate().oversized();
    this.unverified = context.gate().unverified();
    this.maxNames = context.settings().pull().limits().maxDigests();
    this.inFlightLimit = Math.max(1, context.settings().checks().maxNumbers() / 2);
    this.codec = context.services().codec();
    this.rejections = context.services().rejections();
    this.peers = context.peers();
    this.delivered = context.delivered();
    this.pending = context.pending();
    this.store = context.store();
    this.missing = missing;
    this.requests = requests;
    this.gate = context.gate();
    this.lookAhead = context.gate().lookAhead();
    this.server = server;
    this.receiver = receiver;
  }

  @Override
  public List<Reachable> peers() {
    return peers.ofOwnOrg();
  }

  @Override
  public List<Reachable> preferredPeers() {
    return peers.ofOwnOrgAbove(delivered.height());
  }

  @Override
  public boolean isBehind() {
    return receiver.isBehind();
  }

  /**
   * Returns half of the verification capacity, which leaves room for pushed blocks. The limit is
   * lower if blocks are large, because a Fabric peer returns all requested blocks in one message.
   */
  @Override
  public int maxInFlight() {
    return lookAhead.blocksUpTo(inFlightLimit);
  }

  @Override
  public Bytes hint(PkiId peer, Now now) {
    return BlockName.of(delivered.height());
  }

  @Override
  public boolean wants(Bytes digest, ConnectionInfo owner, Now now) {
    OptionalLong number = BlockName.parse(digest);
    if (number.isEmpty()) {
      rejections.add(Rejection.UNEXPECTED_ELEMENT, owner, "not a block number: " + digest);
      return false;
    }
    return receiver.wants(number.getAsLong(), now)
        && gate.firstUseful(number.getAsLong(), owner.peer().pkiId()) == number.getAsLong()
        && !rejectIfOversized(owner.peer().pkiId(), number.getAsLong())
        && !requests.hasFailed(owner.peer().pkiId(), number.getAsLong(), now)
        && ++offered <= lookAhead.offers();
  }

  /** One of the {@link UnverifiedSenders} is asked only for the lowest wanted block. */
  @Override
  public List<Bytes> requestable(List<Bytes> names, PkiId owner, Now now) {
    if (!unverified.contains(owner)) {
      return names;
    }
    if (!unverified.mayAsk(owner, now)) {
      return List.of();
    }
    return numbersOf(names)
        .filter(number -> receiver.wants(number, now))
        .filter(number -> !oversized.contains(owner, number))
        .filter(number -> !requests.hasFailed(owner, number, now))
        .min(BlockNumbers.ORDER)
        .map(number -> List.of(BlockName.of(number)))
        .orElse(List.of());
  }

  /**
   * Reports a copy that is known to be too large. Each offer of such a copy is reported, so that
   * the rejections last as long as the block is missing.
   */
  private boolean rejectIfOversized(PkiId peer, long number) {
    boolean isOversized = oversized.contains(peer, number);
    if (isOversized) {
      rejections.add(Rejection.OVERSIZED_MESSAGE, peer, oversized.explain(peer, number));
    }
    return isOversized;
  }

  @Override
  public void onRequest(PkiId owner, List<Bytes> names, Now now) {
    requests.sent(owner, names.stream().map(BlockPull::numberOf).toList(), /* isPull= */ true, now);
  }

  @Override
  public boolean isInTransit(Bytes digest, Now now) {
    return missing.isInTransit(numberOf(digest), now);
  }

  /** Records the arrival of an update. Called for every update, before its blocks are checked. */
  void onUpdate(List<Envelope> blocks, PkiId from, Now now) {
    if (blocks.isEmpty()) {
      requests.declined(from);
    }
    long bytes = blocks.stream().mapToLong(Envelope::weight).sum();
    firstNumberIn(blocks).ifPresent(number -> requests.answered(from, number, bytes, now));
  }

  private Optional<Long> firstNumberIn(List<Envelope> blocks) {
    return !blocks.isEmpty()
            && codec.decode(blocks.getFirst()) instanceof Decoded.Value<SignedMessage>(var first)
            && first.content() instanceof Content.DataMessage data
        ? Optional.of(data.payload().number())
        : Optional.empty();
  }

  @Override
  public boolean takeLate(List<Envelope> blocks, ConnectionInfo from, Now now) {
    PkiId peer = from.peer().pkiId();
    boolean isResponse = firstNumberIn(blocks).filter(n -> requests.wasSent(peer, n)).isPresent();
    if (isResponse) {
      takeRequested(blocks, from, now);
    }
    return isResponse;
  }

  /**
   * Accepts each block in an update if this node requested that block from the sender, no matter
   * how old the request is.
   */
  void takeRequested(List<Envelope> blocks, ConnectionInfo from, Now now) {
    for (Envelope block : blocks) {
      open(block, from, now).ifPresent(item -> takeRequested(item, from, now));
    }
  }

  private void takeRequested(PullItem item, ConnectionInfo from, Now now) {
    long number = numberOf(item.digest());
    if (!gate.isSettled(number) && requests.wasSent(from.peer().pkiId(), number)) {
      deliver(item, from, now);
    } else if (delivered.isPast(number) || pending.contains(number)) {
      onUnneeded(item, from);
    } else {
      rejections.add(Rejection.UNEXPECTED_ELEMENT, from, "block " + item.digest().toUtf8());
    }
  }

  private static long numberOf(Bytes name) {
    return BlockName.parse(name).orElseThrow();
  }

  /**
   * Records the peer's list of blocks. A list of the maximum length is not recorded, because it may
   * be incomplete.
   */
  @Override
  public void onDigest(ConnectionInfo owner, List<Bytes> names, Now now) {
    offered = 0;
    if (names.size() < maxNames) {
      receiver.listed(owner.peer().pkiId(), lowestOf(names), now);
    }
  }

  private long lowestOf(List<Bytes> names) {
    return numbersOf(names)
        .filter(number -> !BlockNumbers.isBelow(number, delivered.height()))
        .min(BlockNumbers.ORDER)
        .orElse(BlockNumbers.HIGHEST);
  }

  private static Stream<Long> numbersOf(List<Bytes> names) {
    return names.stream().map(BlockName::parse).flatMapToLong(OptionalLong::stream).boxed();
  }

  @Override
  public Optional<PullItem> open(Envelope envelope, ConnectionInfo from, Now now) {
    if (envelope.weight() > maxBlockBytes) {
      PkiId peer = from.peer().pkiId();
      String detail =
          firstNumberIn(List.of(envelope))
              .filter(number -> oversized.rejects(peer, number, envelope.weight()))
              .map(number -> gate.notAdmitted(Rejection.OVERSIZED_MESSAGE, peer, number))
              .orElse(envelope.weight() + " bytes");
      rejections.add(Rejection.OVERSIZED_MESSAGE, from, detail);
      return Optional.empty();
    }
    // A block that waits for the ledger must not retain the whole update.
    return switch (codec.decode(envelope.compact())) {
      case Decoded.Value<SignedMessage>(SignedMessage message) -> asItem(message, from);
      case Decoded.Failed<SignedMessage> failed -> {
        rejections.add(Rejection.of(failed.reason()), from, failed.explanation());
        yield Optional.empty();
      }
    };
  }

  private Optional<PullItem> asItem(SignedMessage message, ConnectionInfo from) {
    if (!(message.content() instanceof Content.DataMessage data)) {
      rejections.add(Rejection.UNEXPECTED_ELEMENT, from, "not a block");
    } else if (!message.message().channel().equals(channel)) {
      rejections.add(
          Rejection.UNEXPECTED_ELEMENT, from, "a block from a channel other than " + channel);
    } else if (!TagRules.isLegal(message.message())) {
      String block = "block " + Long.toUnsignedString(data.payload().number());
      rejections.add(
          Rejection.ILLEGAL_TAG, from, TagRules.describeIllegal(block, message.message()));
    } else {
      return Optional.of(new PullItem(BlockName.of(data.payload().number()), message));
    }
    return Optional.empty();
  }

  @Override
  public void deliver(PullItem item, ConnectionInfo from, Now now) {
    long number = numberOf(item.digest());
    requests.received(from.peer().pkiId(), number);
    receiver.pulled(number, item.message(), from.peer().pkiId(), now);
  }

  @Override
  public void onUnneeded(PullItem item, ConnectionInfo from) {
    requests.received(from.peer().pkiId(), numberOf(item.digest()));
    rejections.add(
        Rejection.KNOWN_BLOCK, from, "block " + item.digest().toUtf8() + " has already arrived");
  }

  /** Returns the digests to offer. The caller has already checked that the peer may pull. */
  @Override
  public List<Bytes> offer(ConnectionInfo requester, Bytes hint, Now now) {
    OptionalLong height = BlockName.parse(hint);
    return height.isPresent() ? store.namesFrom(height.getAsLong()) : store.newestNames();
  }

  /**
   * Excludes blocks that are already being sent to the requester. A repeated request would
   * otherwise put a second copy of a large block on a slow link. See {@code
   * RecoveryScenario.BEHIND_ON_MIXED_BLOCKS}.
   */
  @Override
  public Predicate<Bytes> disclosedTo(ConnectionInfo requester, Now now) {
    PkiId peer = requester.peer().pkiId();
    return name -> BlockName.parse(name).stream().noneMatch(n -> server.isSending(peer, n));
  }

  @Override
  public Optional<Envelope> item(Bytes digest) {
    OptionalLong number = BlockName.parse(digest);
    return number.isPresent() ? store.get(number.getAsLong()) : Optional.empty();
  }

  @Override
  public int sizeOf(Bytes digest) {
    OptionalLong number = BlockName.parse(digest);
    return number.isPresent() ? store.sizeOf(number.getAsLong()) : 0;
  }

  @Override
  public boolean respondLater(ConnectionInfo requester, long nonce, List<Bytes> digests, Now now) {
    return server.answerPull(
        requester, nonce, digests.stream().map(BlockPull::numberOf).toList(), now);
  }
}
