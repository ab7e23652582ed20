// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.extension;

import dev.hearsay.domain.block.BlockPeers;
import dev.hearsay.domain.block.BlockSettings;
import dev.hearsay.domain.block.BlockTimer;
import dev.hearsay.domain.block.accept.ChannelBlocks;
import dev.hearsay.domain.block.state.BlockCarrier;
import dev.hearsay.domain.block.state.BlockContext;
import dev.hearsay.domain.block.state.BlockExtension;
import dev.hearsay.domain.block.state.PendingBlocks.Copy;
import dev.hearsay.domain.channel.BlockExtensionFactory;
import dev.hearsay.domain.compression.BlockCompression;
import dev.hearsay.domain.compression.CompressionQueue;
import dev.hearsay.domain.connection.Reachable;
import dev.hearsay.domain.event.GossipEvent.BlockRoute;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.lazypush.LazyPush;
import dev.hearsay.domain.message.BlockEncoding;
import dev.hearsay.domain.message.ReceivedMessage;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.parts.BlockParts;
import dev.hearsay.domain.parts.PartBudgets;
import dev.hearsay.domain.parts.PartPeers;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.domain.time.Now;
import dev.hearsay.domain.trust.VerificationResult;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Adds four mechanisms to one channel's block gossip:
 *
 * <ul>
 *   <li>{@link BlockParts} splits a large block at the node where it enters the prefix tree, and
 *       reassembles it at the other nodes.
 *   <li>{@link BlockCompression} shrinks the blocks that go to other Hearsay nodes.
 *   <li>{@link LazyPush} requests a block that the prefix tree has failed to deliver.
 *   <li>{@link SourceNotices} lets one node fetch from other organizations for its peers.
 * </ul>
 *
 * <p>The mechanisms do not know each other, so this class also holds the rules between them. Owned
 * by the node loop.
 */
public final class HearsayBlockExtension implements BlockExtension {

  private static final BlockTimer PARTS_DUE = new BlockTimer.OfExtension("PartsDue");

  private final BlockPeers peers;
  private final PartPeers partPeers;
  private final CompressionQueue compression;
  private final BlockParts parts;
  private final LazyPush lazyPush;
  private final SourceNotices notices;

  /** Returns the factory for one node, whose channels share the memory for parts. */
  public static BlockExtensionFactory factory(
      BlockSettings.Checks limits, CompressionQueue compression) {
    PartBudgets budgets = PartBudgets.of(limits.maxBlockBytes(), limits.maxBytes());
    return (host, session) ->
        new HearsayBlockExtension(
            host, new ChannelPartPeers(session, host.context().peers()), budgets, compression);
  }

  /** Creates the extension for one channel. */
  public HearsayBlockExtension(
      ChannelBlocks.Host host,
      PartPeers partPeers,
      PartBudgets budgets,
      CompressionQueue compression) {
    BlockContext context = host.context();
    this.peers = context.peers();
    this.partPeers = partPeers;
    this.compression = compression;
    this.lazyPush = new LazyPush(context, host.fetcher());
    this.notices = new SourceNotices(context, host.fetcher(), partPeers.self());
    this.parts =
        new BlockParts(
            context.channel(),
            context.settings().checks().maxBlockBytes(),
            context.settings().checks().maxBytes(),
            budgets,
            context.services().withTimers(tick -> PARTS_DUE),
            partPeers,
            compression,
            new AssembledBlocks(context, host.entrance(), host.fetcher()));
  }

  // ---- the path of a block, in order

  @Override
  public void pushArrived(long number, PkiId from, Now now) {
    lazyPush.pushed(number, from, now);
  }

  @Override
  public boolean pushRejected(SignedMessage block, long number) {
    return lazyPush.takeLatePush(number, block.envelope());
  }

  /** The source of an assembled block has vouched for it, so the result affects its reputation. */
  @Override
  public void verified(Copy copy, VerificationResult<?> result, Now now) {
    if (!copy.isAssembled()) {
      return;
    }
    if (!(result instanceof VerificationResult.Failed<?> failure)) {
      parts.valid(copy.number(), copy.from());
    } else if (failure.reason() == Rejection.BAD_BLOCK) {
      parts.invalid(copy.from(), now);
    }
  }

  /** A pulled block is forwarded if a peer has also pushed it in the meantime. */
  @Override
  public Optional<PkiId> delivered(long number, BlockRoute route, Now now) {
    Optional<PkiId> pusher = lazyPush.held(number, route, now);
    return route == BlockRoute.PULLED ? pusher : Optional.empty();
  }

  /** A block that comes from outside the prefix tree makes this node the source of its parts. */
  @Override
  public void forwarding(SignedMessage block, long number, PkiId from, Now now) {
    List<Reachable> tree = peers.inTree();
    if (from.isNone() || tree.stream().noneMatch(member -> member.pkiId().equals(from))) {
      parts.offer(block, number, from, tree.size(), now);
    }
  }

  /**
   * Advertises the block. This comes last, because peers would otherwise request a block that is
   * about to be pushed to them. For the same reason, a block that is about to be split gets only
   * its own announcement.
   */
  @Override
  public void finished(long number, Now now) {
    if (!parts.isQueued(number)) {
      lazyPush.advertise(now);
    }
  }

  // ---- fetching missing blocks

  @Override
  public Duration pullDelay() {
    return lazyPush.pullDelay();
  }

  @Override
  public void copyInvalid(long number, PkiId from, Now now) {
    lazyPush.rejected(number, from, now);
  }

  @Override
  public void responsesLost(PkiId peer, Now now) {
    lazyPush.disconnected(peer, now);
  }

  @Override
  public void sendNotice(long number, Now now) {
    notices.send(number, now);
  }

  @Override
  public void answerNotice(PkiId author, Now now) {
    notices.answer(author, now);
  }

  // ---- the format of blocks

  @Override
  public BlockEncoding acceptedEncoding() {
    return compression.format();
  }

  @Override
  public long newRangeNonce(Randomness randomness) {
    return BlockCompression.newNonce(randomness);
  }

  @Override
  public BlockEncoding encodingForRange(long nonce) {
    return compressionIf(BlockCompression.isPermittedBy(nonce));
  }

  @Override
  public BlockEncoding encodingForPull(PkiId peer, int largestBlockBytes) {
    return compressionIf(
        compression.format().suits(largestBlockBytes) && partPeers.acceptsCompression(peer));
  }

  private BlockEncoding compressionIf(boolean isAccepted) {
    return isAccepted && compression.isEnabled() ? compression.format() : BlockEncoding.NONE;
  }

  // ---- other ways of moving blocks

  @Override
  public BlockCarrier carrier() {
    return parts;
  }

  /** Parts, notices and lazy push all travel as pull messages, which every codec can encode. */
  @Override
  public boolean receive(ReceivedMessage message, Now now) {
    if (!BlockParts.isPartMessage(message.signed().message())) {
      return notices.receive(message, now) || lazyPush.receive(message, now);
    }
    parts.receive(message, now);
    return true;
  }

  @Override
  public void timer(BlockTimer.OfExtension timer, Now now) {
    if (timer.equals(PARTS_DUE)) {
      parts.tick(now);
    } else {
      lazyPush.timer(timer, now);
    }
  }
}
