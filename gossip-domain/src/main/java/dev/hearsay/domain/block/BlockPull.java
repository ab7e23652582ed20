// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block;

import dev.hearsay.domain.connection.NodeServices;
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

/**
 * The pull of recent blocks, for the {@link dev.hearsay.domain.pull.PullEngine}.
 *
 * <p>Each block of an update is checked on its own, so a bad one does not affect the others. A
 * hello carries the height below which nothing is missing, so that nodes of this kind offer each
 * other all that is useful. Others are offered the newest eleven blocks.
 *
 * <p>A large response can outlast its round, so requests are recorded in {@link BlockRequests}.
 */
final class BlockPull implements PullMediator {

  /** Takes the pulled blocks, and says what is missing. */
  interface Receiver {

    /** Whether a block would be accepted and is not on its way already. */
    boolean wants(long number, Now now);

    /** Whether a block is on its way from this node to a peer. */
    boolean isSending(PkiId peer, long number);

    /** Whether a block was delivered, is in the ledger, or was given up. */
    boolean isPast(long number);

    /** Whether a copy of a block is being verified. */
    boolean isBeingVerified(long number);

    /** A requested block has arrived. */
    void pulled(long number, SignedMessage block, PkiId from, Now now);

    /**
     * A peer has listed all blocks that it has.
     *
     * @param lowest the lowest of those that are not below {@link #deliveredHeight}; the highest
     *     number if there is none
     */
    void listed(PkiId peer, long lowest, Now now);

    /** Whether a block is overdue. */
    boolean isBehind();

    /** Nothing below is missing. */
    long deliveredHeight();
  }

  private final ChannelId channel;
  private final int maxBlockBytes;
  private final int maxNames;
  private final int inFlightLimit;
  private final MessageCodec codec;
  private final Rejections rejections;
  private final BlockPeers peers;
  private final BlockStore store;
  private final BlockRequests requests;
  private final LookAhead lookAhead;
  private final Receiver receiver;

  BlockPull(
      ChannelId channel,
      BlockSettings settings,
      NodeServices<?> services,
      BlockPeers peers,
      BlockStore store,
      BlockRequests requests,
      LookAhead lookAhead,
      Receiver receiver) {
    this.channel = channel;
    this.maxBlockBytes = settings.checks().maxBlockBytes();
    this.maxNames = settings.pull().limits().maxDigests();
    this.inFlightLimit = Math.max(1, settings.checks().maxNumbers() / 2);
    this.codec = services.codec();
    this.rejections = services.rejections();
    this.peers = peers;
    this.store = store;
    this.requests = requests;
    this.lookAhead = lookAhead;
    this.receiver = receiver;
  }

  @Override
  public List<Reachable> peers() {
    return peers.ofOwnOrg();
  }

  @Override
  public List<Reachable> preferredPeers() {
    return peers.ofOwnOrgAbove(receiver.deliveredHeight());
  }

  @Override
  public boolean isBehind() {
    return receiver.isBehind();
  }

  /**
   * Half of the verifications, so that pushed blocks find room beside those that were requested.
   * Fewer if blocks are large, because a Fabric peer returns all of them in one message.
   */
  @Override
  public int maxInFlight() {
    return lookAhead.blocksUpTo(inFlightLimit);
  }

  @Override
  public Bytes hint(PkiId peer, Now now) {
    return BlockName.of(receiver.deliveredHeight());
  }

  @Override
  public boolean wants(Bytes digest, ConnectionInfo owner, Now now) {
    OptionalLong number = BlockName.parse(digest);
    if (number.isEmpty()) {
      rejections.add(Rejection.UNEXPECTED_ELEMENT, owner, "not a block number: " + digest);
      return false;
    }
    return receiver.wants(number.getAsLong(), now)
        && !requests.hasFailed(owner.peer().pkiId(), number.getAsLong(), now);
  }

  @Override
  public void onRequest(PkiId owner, List<Bytes> names, Now now) {
    requests.sent(owner, names.stream().map(BlockPull::numberOf).toList(), now);
  }

  @Override
  public boolean isInTransit(Bytes digest, Now now) {
    return requests.timeLeft(numberOf(digest), now).isPositive();
  }

  /** Records the arrival of any update, before its blocks are checked. */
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

  /** Takes those blocks of an update that were ever requested from its sender. */
  void takeRequested(List<Envelope> blocks, ConnectionInfo from, Now now) {
    for (Envelope block : blocks) {
      open(block, from, now).ifPresent(item -> takeRequested(item, from, now));
    }
  }

  private void takeRequested(PullItem item, ConnectionInfo from, Now now) {
    long number = numberOf(item.digest());
    if (!receiver.isPast(number) && requests.wasSent(from.peer().pkiId(), number)) {
      deliver(item, from, now);
    } else if (receiver.isPast(number) || receiver.isBeingVerified(number)) {
      onUnneeded(item, from);
    } else {
      rejections.add(Rejection.UNEXPECTED_ELEMENT, from, "block " + item.digest().toUtf8());
    }
  }

  private static long numberOf(Bytes name) {
    return BlockName.parse(name).orElseThrow();
  }

  /** A full list may be incomplete, so it proves nothing. */
  @Override
  public void onDigest(ConnectionInfo owner, List<Bytes> names, Now now) {
    if (names.size() < maxNames) {
      receiver.listed(owner.peer().pkiId(), lowestOf(names), now);
    }
  }

  private long lowestOf(List<Bytes> names) {
    return names.stream()
        .map(BlockName::parse)
        .flatMapToLong(OptionalLong::stream)
        .filter(number -> !BlockNumbers.isBelow(number, receiver.deliveredHeight()))
        .boxed()
        .min(BlockNumbers.ORDER)
        .orElse(BlockNumbers.HIGHEST);
  }

  @Override
  public Optional<PullItem> open(Envelope envelope, ConnectionInfo from, Now now) {
    if (envelope.weight() > maxBlockBytes) {
      rejections.add(Rejection.OVERSIZED_MESSAGE, from, envelope.weight() + " bytes");
      return Optional.empty();
    }
    return switch (codec.decode(envelope)) {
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
          Rejection.UNEXPECTED_ELEMENT, from, "a block of another channel than " + channel);
    } else if (!TagRules.isLegal(message.message())) {
      rejections.add(Rejection.ILLEGAL_TAG, from, "a block with tag " + message.message().tag());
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
        Rejection.KNOWN_BLOCK, from, "block " + item.digest().toUtf8() + " has arrived already");
  }

  /** Whether a peer may pull at all was checked before. */
  @Override
  public List<Bytes> offer(ConnectionInfo requester, Bytes hint, Now now) {
    OptionalLong height = BlockName.parse(hint);
    return height.isPresent() ? store.namesFrom(height.getAsLong()) : store.newestNames();
  }

  /** A block that is on its way to the requester is not sent again. */
  @Override
  public Predicate<Bytes> disclosedTo(ConnectionInfo requester, Now now) {
    PkiId peer = requester.peer().pkiId();
    return name -> BlockName.parse(name).stream().noneMatch(n -> receiver.isSending(peer, n));
  }

  @Override
  public Optional<Envelope> item(Bytes digest) {
    OptionalLong number = BlockName.parse(digest);
    return number.isPresent() ? store.get(number.getAsLong()) : Optional.empty();
  }
}
