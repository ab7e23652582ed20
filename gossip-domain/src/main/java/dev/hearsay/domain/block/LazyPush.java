// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block;

import dev.hearsay.domain.connection.Messenger;
import dev.hearsay.domain.connection.NodeServices;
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

/**
 * Finds out which blocks the {@link dev.hearsay.domain.routing.PrefixTree} has missed, and fetches
 * them: a few milliseconds after their push is overdue, where the pull takes more than a hundred.
 *
 * <ol>
 *   <li><b>Tell.</b> Whoever gets a block names its newest ones to three others, in a digest. The
 *       three stand evenly spaced in the circle of all PKI-IDs, and all nodes take the same steps;
 *       so each node is told by three others, and not some by many and some by none.
 *   <li><b>Ask.</b> Who lacks a block that was named asks for it, if no push brings it: see {@link
 *       ExpectedBlocks}.
 * </ol>
 *
 * <p>The messages are those of the pull, but there is no hello before them. Their nonce is 0, and
 * only nodes of the tree get them. Plumtree calls this the lazy push.
 *
 * <p>Does nothing if this node does not take part in the tree, or nobody else does.
 */
final class LazyPush {

  /** The nonce of all messages. */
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

  /** Blocks that were pulled and not pushed so far. */
  private final Set<Long> onlyPulled = BoundedCollections.set(MAX_PULLED);

  /** Whether no new block has come for a while. */
  private boolean isPause = true;

  /** Whether there are blocks that nobody was told of. */
  private boolean hasUntold;

  private long heldNanos;
  private boolean questionScheduled;
  private long questionNanos;

  /**
   * Nothing is expected yet.
   *
   * @param pull checks the blocks of answers
   * @param engine answers questions
   */
  LazyPush(
      PullTopic topic,
      NodeServices<BlockTimer> services,
      BlockPeers peers,
      BlockStore store,
      DeliveredBlocks delivered,
      PendingBlocks pending,
      BlockGate gate,
      BlockPull pull,
      PullEngine engine,
      BlockFetcher.InTransit inTransit) {
    this.topic = topic;
    this.messenger = services.messenger();
    this.timers = services.timers();
    this.randomness = services.randomness();
    this.rejections = services.rejections();
    this.peers = peers;
    this.store = store;
    this.delivered = delivered;
    this.pull = pull;
    this.engine = engine;
    this.expected = new ExpectedBlocks(delivered, pending, gate, pushTimeout, inTransit);
  }

  /** How long pushes usually take after the first evidence of their blocks. */
  Duration pushTimeout() {
    return pushTimeout.get();
  }

  // ---- what this node has

  /** A peer pushes a block that is not held yet. */
  void pushed(long number, PkiId from, Now now) {
    expected.pushed(number, from, now);
  }

  /** Whether this node has pulled the block, and no peer has pushed it so far. */
  boolean hasOnlyPulled(long number) {
    return onlyPulled.contains(number);
  }

  /** A peer pushes a block that was pulled, so it is handed on now. */
  void pushedLate(long number) {
    onlyPulled.remove(number);
  }

  /**
   * A new block is held, so those before it exist as well. Others are {@linkplain #tell told} when
   * it is on its way.
   *
   * @return the peer that pushed the block while it was pulled, so that it has to be handed on
   */
  Optional<PkiId> held(long number, BlockRoute route, Now now) {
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
    if (hasClosedOldGap(number)) {
      expected.overdue(delivered.height(), now);
    }
    ask(now);
    return pusher;
  }

  /** Whether this was the lowest missing block, and the next one is missing for long, too. */
  private boolean hasClosedOldGap(long number) {
    return delivered.hasGap()
        && BlockNumbers.isBelow(number, delivered.height())
        && delivered.proven() - delivered.height() > MAX_NAMES;
  }

  /** A copy of a block is invalid. */
  void rejected(long number, PkiId from, Now now) {
    expected.rejected(number, from, now);
    ask(now);
  }

  // ---- telling

  /**
   * A new block is on its way. Others are told at once if it is the first after a pause, and again
   * when the next pause begins. In between, each block proves that those before it exist.
   */
  void tell(Now now) {
    if (peers.inTree().isEmpty()) {
      return;
    }
    heldNanos = now.elapsedNanos();
    if (isPause) {
      isPause = false;
      awaitPause(PAUSE);
      nameNewest(now);
    } else {
      hasUntold = true;
    }
  }

  private void awaitPause(Duration rest) {
    timers.schedule(rest, new BlockTimer.DigestDue());
  }

  /** There may have been no new block for a while. */
  void digestDue(Now now) {
    isPause = now.hasPassed(PAUSE, heldNanos);
    if (!isPause) {
      awaitPause(PAUSE.minus(now.since(heldNanos)));
    } else if (hasUntold) {
      hasUntold = false;
      nameNewest(now);
    }
  }

  private void nameNewest(Now now) {
    List<Reachable> circle = peers.inTree();
    List<Long> newest = circle.isEmpty() ? List.of() : store.newest(MAX_NAMES);
    if (newest.isEmpty()) {
      return;
    }
    DataDigest digest =
        new DataDigest(NO_HELLO, newest.stream().map(BlockName::of).toList(), PullType.BLOCK);
    int size = circle.size();
    int told = Math.min(FANOUT, size);
    int first = (int) Long.remainderUnsigned(BlockNumbers.scatter(newest.getFirst()), size);
    for (int step = 0; step < told; step++) {
      send(circle.get((first + step * size / told) % size).address(), digest, now);
    }
  }

  // ---- asking

  /** Questions may be due. */
  void questionDue(Now now) {
    questionScheduled = false;
    ask(now);
  }

  private void ask(Now now) {
    List<Reachable> tree = peers.inTree();
    expected
        .ask(asked -> randomPeerExcept(asked, tree), now)
        .forEach((owner, numbers) -> {
          List<Bytes> names = numbers.stream().map(BlockName::of).toList();
          pull.onRequest(owner, names, now);
          find(owner, tree)
              .ifPresent(peer ->
                  send(peer.address(), new DataRequest(NO_HELLO, names, PullType.BLOCK), now));
        });
    scheduleQuestion(now);
  }

  private Optional<PkiId> randomPeerExcept(Set<PkiId> asked, List<Reachable> tree) {
    return randomness.choose(tree, 1, peer -> !asked.contains(peer.pkiId())).stream()
        .map(Reachable::pkiId)
        .findFirst();
  }

  private static Optional<Reachable> find(PkiId peer, List<Reachable> tree) {
    return tree.stream().filter(known -> known.pkiId().equals(peer)).findFirst();
  }

  private void scheduleQuestion(Now now) {
    expected
        .untilDue(now)
        .filter(rest -> !questionScheduled || now.elapsedNanos() + rest.toNanos() < questionNanos)
        .ifPresent(rest -> {
          questionScheduled = true;
          questionNanos = now.elapsedNanos() + rest.toNanos();
          timers.schedule(rest, new BlockTimer.QuestionDue());
        });
  }

  private void send(PeerAddress to, Content.Pull content, Now now) {
    messenger.send(to, topic.message(content), now);
  }

  // ---- messages

  /**
   * Handles a message if it belongs here.
   *
   * @return false if it belongs to the pull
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
      case DataDigest digest -> told(digest.digests(), from, now);
      case DataRequest question -> answer(question, from, now);
      case DataUpdate answer -> pull.takeRequested(answer.data(), from, now);
    }
    return true;
  }

  /** Without an empty answer, the peer would wait as long as a large block takes. */
  private void answer(DataRequest question, ConnectionInfo from, Now now) {
    if (question.digests().stream().anyMatch(name -> pull.item(name).isPresent())) {
      engine.answer(question, from, now);
    } else {
      messenger.respond(
          from, topic.message(new DataUpdate(NO_HELLO, List.of(), PullType.BLOCK)), now);
    }
  }

  private void told(List<Bytes> names, ConnectionInfo from, Now now) {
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
    scheduleQuestion(now);
  }
}
