// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.lazypush;

import dev.hearsay.domain.block.BlockName;
import dev.hearsay.domain.block.BlockPeers;
import dev.hearsay.domain.block.BlockTimer;
import dev.hearsay.domain.block.fetch.BlockFetcher;
import dev.hearsay.domain.block.state.BlockContext;
import dev.hearsay.domain.block.state.BlockStore;
import dev.hearsay.domain.block.state.DeliveredBlocks;
import dev.hearsay.domain.connection.Messenger;
import dev.hearsay.domain.connection.PeerAddress;
import dev.hearsay.domain.connection.Reachable;
import dev.hearsay.domain.connection.Rejections;
import dev.hearsay.domain.event.GossipEvent.BlockRoute;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.limit.BoundedCollections;
import dev.hearsay.domain.message.ConnectionInfo;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Content.DataDigest;
import dev.hearsay.domain.message.Content.DataRequest;
import dev.hearsay.domain.message.Content.DataUpdate;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.PullType;
import dev.hearsay.domain.message.ReceivedMessage;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.domain.port.Scheduler;
import dev.hearsay.domain.pull.PullTopic;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Detects and fetches blocks that the {@link dev.hearsay.domain.routing.PrefixTree} failed to
 * deliver. Lazy push reacts a few milliseconds after a push is overdue, whereas pull takes more
 * than 100 ms.
 *
 * <ol>
 *   <li><b>Advertise.</b> A node that receives a block sends a digest of its newest blocks to three
 *       peers. These peers are evenly spaced around the ring of PKI-IDs, and all nodes use the same
 *       offsets. As a result, every node receives three digests, rather than some nodes receiving
 *       many and others none.
 *   <li><b>Request.</b> A node that is missing an advertised block requests it, unless a push
 *       arrives first. See {@link ExpectedBlocks}.
 * </ol>
 *
 * <p>Lazy push reuses the messages of the pull protocol, but omits the initial {@code hello}
 * message. The messages have a nonce of 0 and are sent only to nodes in the tree. The name "lazy
 * push" comes from the Plumtree broadcast protocol.
 *
 * <p>This class does nothing unless both this node and at least one peer participate in the tree.
 */
public final class LazyPush {

  /** The nonce used in all lazy push messages. */
  private static final long NO_HELLO = 0;

  private static final int FANOUT = 3;
  private static final int MAX_NAMES = 16;
  private static final Duration PAUSE = Duration.ofMillis(50);
  private static final int MAX_PULLED = 1_024;

  /**
   * The number of push timeouts that must pass before a block is pulled. The wait gives lazy push
   * time to request the block from one or two peers. Otherwise, both mechanisms would fetch a copy.
   * See {@code LargeTransferTest}.
   */
  private static final int PUSH_TIMEOUTS_BEFORE_PULL = 4;

  /** Fires when no new block has arrived for a while, so that the newest can be advertised. */
  private static final BlockTimer DIGEST_DUE = new BlockTimer.OfExtension("DigestDue");

  /** Fires when the push of an expected block, or the response to a request, may be overdue. */
  private static final BlockTimer REQUEST_DUE = new BlockTimer.OfExtension("RequestDue");

  private final PullTopic topic;
  private final Messenger messenger;
  private final Scheduler<BlockTimer> timers;
  private final Randomness randomness;
  private final Rejections rejections;
  private final BlockPeers peers;
  private final BlockStore store;
  private final DeliveredBlocks delivered;
  private final BlockFetcher fetcher;
  private final PushTimeout pushTimeout = new PushTimeout();
  private final ExpectedBlocks expected;

  /** The blocks that were pulled and have not been pushed to this node yet. */
  private final Set<Long> onlyPulled = BoundedCollections.set(MAX_PULLED);

  /** Whether no new block has arrived for a while. */
  private boolean isIdle = true;

  /** Whether there are blocks that have not been advertised yet. */
  private boolean hasUnadvertised;

  private long heldNanos;
  private boolean requestScheduled;
  private long requestDueNanos;

  /** Creates an instance that expects no blocks yet. */
  public LazyPush(BlockContext context, BlockFetcher fetcher) {
    this.topic = PullTopic.blocksOf(context.channel());
    this.messenger = context.services().messenger();
    this.timers = context.services().timers();
    this.randomness = context.services().randomness();
    this.rejections = context.services().rejections();
    this.peers = context.peers();
    this.store = context.store();
    this.delivered = context.delivered();
    this.fetcher = fetcher;
    this.expected = new ExpectedBlocks(context, pushTimeout, fetcher);
  }

  /** Returns how long pull should leave a missing block to lazy push. */
  public Duration pullDelay() {
    return peers.inTree().isEmpty()
        ? Duration.ZERO
        : pushTimeout.get().multipliedBy(PUSH_TIMEOUTS_BEFORE_PULL);
  }

  /** Handles one of the two timers of this class. */
  public void timer(BlockTimer.OfExtension timer, Now now) {
    if (timer.equals(DIGEST_DUE)) {
      digestDue(now);
    } else {
      requestDue(now);
    }
  }

  // ---- incoming blocks

  /** Called when a peer pushes a block that this node does not have yet. */
  public void pushed(long number, PkiId from, Now now) {
    expected.pushed(number, from, now);
  }

  /**
   * Returns whether a rejected push is the first push of a block that this node has pulled. Such a
   * block must still be forwarded, because this node's descendants in the prefix tree depend on the
   * push. See {@code RecoveryScenario.OUTSIDE_THE_TREE} and {@code LazyPushTest}.
   */
  public boolean takeLatePush(long number, Envelope pushed) {
    return onlyPulled.contains(number)
        && store.get(number).filter(pushed::equals).isPresent()
        && onlyPulled.remove(number);
  }

  /**
   * Records a new block, which proves that all earlier blocks exist. The block is {@linkplain
   * #advertise advertised} separately, after forwarding has started.
   *
   * @return the peer that pushed the block while it was being pulled, or empty if no peer did. If a
   *     peer is returned, the block must be forwarded
   */
  public Optional<PkiId> held(long number, BlockRoute route, Now now) {
    if (peers.inTree().isEmpty()) {
      return Optional.empty();
    }
    Optional<PkiId> pusher = expected.held(number);
    if (route == BlockRoute.PULLED && pusher.isEmpty()) {
      onlyPulled.add(number);
    }
    for (long before = number - 1;
        delivered.hasGap() && before != -1 && number - before <= MAX_NAMES;
        before--) {
      expected.proven(before, now);
    }
    ask(now);
    return pusher;
  }

  /** Called when a copy of a block turns out to be invalid. */
  public void rejected(long number, PkiId from, Now now) {
    expected.rejected(number, from, now);
    ask(now);
  }

  /** Asks the next peer for the blocks that were requested from a disconnected peer. */
  public void disconnected(PkiId peer, Now now) {
    expected.disconnected(peer, now);
    ask(now);
  }

  // ---- advertising

  /**
   * Advertises a new block. A digest is sent immediately for the first block of a burst, and
   * another is sent when the burst ends. No digests are needed in between, because each block
   * proves that the earlier blocks exist. A digest per block would make a node that is catching up
   * flood its peers. See {@code RecoveryScenario.FAR_BEHIND}.
   */
  public void advertise(Now now) {
    if (peers.inTree().isEmpty()) {
      return;
    }
    heldNanos = now.elapsedNanos();
    if (isIdle) {
      isIdle = false;
      awaitPause(PAUSE);
      advertiseNewest(now);
    } else {
      hasUnadvertised = true;
    }
  }

  private void awaitPause(Duration rest) {
    timers.schedule(rest, DIGEST_DUE);
  }

  /**
   * Checks whether the burst of blocks has ended and, if so, advertises any blocks that have not
   * been advertised yet.
   */
  private void digestDue(Now now) {
    isIdle = now.hasPassed(PAUSE, heldNanos);
    if (!isIdle) {
      awaitPause(PAUSE.minus(now.since(heldNanos)));
    } else if (hasUnadvertised) {
      hasUnadvertised = false;
      advertiseNewest(now);
    }
  }

  private void advertiseNewest(Now now) {
    List<Reachable> ring = peers.inTree();
    List<Long> newest = ring.isEmpty() ? List.of() : store.newest(MAX_NAMES);
    if (newest.isEmpty()) {
      return;
    }
    DataDigest digest =
        new DataDigest(NO_HELLO, newest.stream().map(BlockName::of).toList(), PullType.BLOCK);
    int size = ring.size();
    int recipients = Math.min(FANOUT, size);
    int first = (int) Long.remainderUnsigned(BlockNumbers.scatter(newest.getFirst()), size);
    for (int step = 0; step < recipients; step++) {
      send(ring.get((first + step * size / recipients) % size).address(), digest, now);
    }
  }

  // ---- requesting

  /** Sends any requests that are due. */
  private void requestDue(Now now) {
    requestScheduled = false;
    ask(now);
  }

  private void ask(Now now) {
    if (expected.isEmpty()) {
      return;
    }
    List<Reachable> tree = peers.inTree();
    expected
        .ask(isSuitable -> randomPeer(isSuitable, tree), now)
        .forEach((owner, numbers) -> {
          List<Bytes> names = numbers.stream().map(BlockName::of).toList();
          fetcher.requested(owner, names, now);
          find(owner, tree)
              .ifPresent(peer ->
                  send(peer.address(), new DataRequest(NO_HELLO, names, PullType.BLOCK), now));
        });
    scheduleRequest(now);
  }

  private Optional<PkiId> randomPeer(Predicate<PkiId> isSuitable, List<Reachable> tree) {
    return randomness.choose(tree, 1, peer -> isSuitable.test(peer.pkiId())).stream()
        .map(Reachable::pkiId)
        .findFirst();
  }

  private static Optional<Reachable> find(PkiId peer, List<Reachable> tree) {
    return tree.stream().filter(known -> known.pkiId().equals(peer)).findFirst();
  }

  private void scheduleRequest(Now now) {
    expected
        .untilDue(now)
        .filter(rest -> !requestScheduled || now.elapsedNanos() + rest.toNanos() < requestDueNanos)
        .ifPresent(rest -> {
          requestScheduled = true;
          requestDueNanos = now.elapsedNanos() + rest.toNanos();
          timers.schedule(rest, REQUEST_DUE);
        });
  }

  private void send(PeerAddress to, Content.Pull content, Now now) {
    messenger.send(to, topic.message(content), now);
  }

  // ---- messages

  /**
   * Handles a message if it is a lazy push message.
   *
   * @return false if the message belongs to a regular pull
   */
  public boolean receive(ReceivedMessage message, Now now) {
    ConnectionInfo from = message.from();
    if (!(message.content() instanceof Content.Pull content)
        || content instanceof Content.GossipHello
        || content.nonce() != NO_HELLO
        || find(from.peer().pkiId(), peers.inTree()).isEmpty()) {
      return false;
    }
    fetcher.recordArrival(message, now);
    switch (content) {
      case DataDigest digest -> receiveDigest(digest.digests(), from, now);
      case DataRequest request -> fetcher.answer(request, from, now);
      case DataUpdate response -> fetcher.takeRequested(response, from, now);
      case Content.GossipHello _ -> {}
    }
    return true;
  }

  private void receiveDigest(List<Bytes> names, ConnectionInfo from, Now now) {
    if (names.size() > MAX_NAMES) {
      rejections.add(Rejection.TOO_MANY_ELEMENTS, from, names.size() + " names in a digest");
      return;
    }
    for (Bytes name : names) {
      OptionalLong number = BlockName.parse(name);
      if (number.isPresent()) {
        expected.offered(number.getAsLong(), from.peer().pkiId(), now);
      } else {
        rejections.add(Rejection.UNEXPECTED_ELEMENT, from, "not a block number: " + name);
      }
    }
    scheduleRequest(now);
  }
}
