// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block.fetch;

import dev.hearsay.domain.block.BlockName;
import dev.hearsay.domain.block.BlockPeers;
import dev.hearsay.domain.block.BlockTimer;
import dev.hearsay.domain.block.missing.MissingBlocks;
import dev.hearsay.domain.block.missing.PushTimeout;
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
import dev.hearsay.domain.message.PullType;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.domain.port.Scheduler;
import dev.hearsay.domain.pull.PullEngine;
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

  private final PullTopic topic;
  private final Messenger messenger;
  private final Scheduler<BlockTimer> timers;
  private final Randomness randomness;
  private final Rejections rejections;
  private final BlockPeers peers;
  private final BlockStore store;
  private final DeliveredBlocks delivered;
  private final BlockPull pull;
  private final PullEngine engine;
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

  /**
   * Creates an instance that expects no blocks yet.
   *
   * @param pull the mediator that checks the blocks in responses
   * @param engine the engine that answers requests
   */
  LazyPush(BlockContext context, BlockPull pull, PullEngine engine, MissingBlocks missing) {
    this.topic = PullTopic.blocksOf(context.channel());
    this.messenger = context.services().messenger();
    this.timers = context.services().timers();
    this.randomness = context.services().randomness();
    this.rejections = context.services().rejections();
    this.peers = context.peers();
    this.store = context.store();
    this.delivered = context.delivered();
    this.pull = pull;
    this.engine = engine;
    this.expected = new ExpectedBlocks(context, pushTimeout, missing);
  }

  /**
   * Returns how long a block usually takes to arrive by push after this node learns that the block
   * exists.
   */
  Duration pushTimeout() {
    return pushTimeout.get();
  }

  // ---- incoming blocks

  /** Called when a peer pushes a block that this node does not have yet. */
  public void pushed(long number, PkiId from, Now now) {
    expected.pushed(number, from, now);
  }

  /** Returns whether this node pulled the block and no peer has pushed it yet. */
  public boolean hasOnlyPulled(long number) {
    return onlyPulled.contains(number);
  }

  /**
   * Called when a peer pushes a block that this node has already pulled, and this node forwards the
   * block. Needed by {@code OUTSIDE_THE_TREE} and {@code LazyPushTest}.
   */
  public void pushedLate(long number) {
    onlyPulled.remove(number);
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
  void rejected(long number, PkiId from, Now now) {
    expected.rejected(number, from, now);
    ask(now);
  }

  /** Asks the next peer for the blocks that were requested from a disconnected peer. */
  void disconnected(PkiId peer, Now now) {
    expected.disconnected(peer, now);
    ask(now);
  }

  // ---- advertising

  /**
   * Advertises a new block. A digest is sent immediately for the first block of a burst, and
   * another is sent when the burst ends. No digests are needed in between, because each block
   * proves that the earlier blocks exist. Needed by {@code FAR_BEHIND}.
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
    timers.schedule(rest, new BlockTimer.DigestDue());
  }

  /**
   * Checks whether the burst of blocks has ended and, if so, advertises any blocks that have not
   * been advertised yet.
   */
  void digestDue(Now now) {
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
  void requestDue(Now now) {
    requestScheduled = false;
    ask(now);
  }

  private void ask(Now now) {
    List<Reachable> tree = peers.inTree();
    expected
        .ask(isSuitable -> randomPeer(isSuitable, tree), now)
        .forEach((owner, numbers) -> {
          List<Bytes> names = numbers.stream().map(BlockName::of).toList();
          pull.onRequest(owner, names, now);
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
          timers.schedule(rest, new BlockTimer.RequestDue());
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
  boolean receive(Content.Pull message, ConnectionInfo from, Now now) {
    PkiId peer = from.peer().pkiId();
    if (message.nonce() != NO_HELLO || find(peer, peers.inTree()).isEmpty()) {
      return false;
    }
    switch (message) {
      case Content.GossipHello ignored -> {
        return false;
      }
      case DataDigest digest -> receiveDigest(digest.digests(), from, now);
      case DataRequest request -> engine.answer(request, from, now);
      case DataUpdate answer -> pull.takeRequested(answer.data(), from, now);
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
