// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.delivery;

import static dev.hearsay.domain.id.BlockNumbers.isBelow;

import dev.hearsay.application.eventloop.EventLoop;
import dev.hearsay.application.follower.ChannelGossip;
import dev.hearsay.domain.channel.ChannelPeer;
import dev.hearsay.domain.connection.PeerAddress;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content.Payload;
import dev.hearsay.domain.message.Content.RemoteStateRequest;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Throttles a leader while it is catching up, so that it does not publish blocks faster than the
 * peers in its organization can commit them. A Fabric peer rejects any block whose number is 20 or
 * more above the peer's height, and can then obtain that block only through state transfer
 * (election and state transfer §B.3).
 *
 * <p>Peers advertise their heights only every few seconds, so the throttle requests a block from
 * each peer that may be lagging. The response shows whether the peer has that block, and a Fabric
 * peer logs a warning if it does not. A peer that was already lagging when throttling began, or
 * that has stalled, does not delay the others.
 */
final class PublishThrottle {

  /** A peer accepts only blocks whose numbers are below its height plus this window. */
  private static final long WINDOW = 20;

  /** How long a frozen peer can hold up the leader before the throttle stops waiting for it. */
  private static final Duration STALL_TIMEOUT = Duration.ofSeconds(10);

  private final ChannelGossip gossip;
  private final EventLoop loop;
  private final Set<PkiId> failed;
  private final Runnable onReady;

  /** The peers that the leader waits for while it catches up. */
  private final Map<PkiId, PeerProgress> peers = new LinkedHashMap<>();

  private boolean begun;

  /** The block that is waiting for the peers, if any. */
  private @Nullable Long waiting;

  private long lastTimer;

  /**
   * Creates a throttle that tracks no peers yet.
   *
   * @param failed the peers that this node has taken over from, which are never waited for
   * @param onReady called when the peers are ready for a block that was not admitted
   */
  PublishThrottle(ChannelGossip gossip, EventLoop loop, Set<PkiId> failed, Runnable onReady) {
    this.failed = failed;
    this.onReady = onReady;
    this.gossip = gossip;
    this.loop = loop;
  }

  /**
   * Returns whether the peers are ready to accept a block. If they are not, starts to wait for
   * them.
   *
   * @param isOld whether the orderer already had later blocks when it sent this one
   */
  boolean admits(long number, boolean isOld) {
    if (waiting != null) {
      return false;
    }
    if (!isOld) {
      readAdvertisedHeights();
    }
    if (!isOld && !isAnyBehind(number)) {
      // The leader has caught up, so its blocks are new to every peer.
      begun = false;
      peers.clear();
    } else if (!begun) {
      begin(number);
    }
    if (isAnySlow(number)) {
      waiting = number;
      loop.execute(this::check);
    }
    return waiting == null;
  }

  private void begin(long number) {
    begun = gossip.view().channel(gossip.channel()).isPresent();
    for (ChannelPeer peer : gossip.peers()) {
      long height = peer.properties().ledgerHeight();
      PkiId id = peer.member().pkiId();
      if (gossip.isLocal(id) && !failed.contains(id) && isBelow(number, height + WINDOW)) {
        peers.put(id, new PeerProgress(height, loop.now()));
      }
    }
  }

  private void check() {
    Long current = waiting;
    if (current == null) {
      return;
    }
    long timer = ++lastTimer;
    readAdvertisedHeights();
    if (!isAnySlow(current)) {
      waiting = null;
      onReady.run();
      return;
    }
    loop.after(
        askSlowPeers(current),
        () -> {
          if (timer == lastTimer) {
            check();
          }
        });
  }

  /**
   * Returns whether any tracked peer is too far behind to accept new blocks as soon as they are
   * created.
   */
  private boolean isAnyBehind(long number) {
    return peers.values().stream().anyMatch(peer -> isBelow(peer.height() + WINDOW / 2, number));
  }

  private boolean isAnySlow(long number) {
    return peers.values().stream().anyMatch(peer -> isSlow(peer, number));
  }

  private static boolean isSlow(PeerProgress peer, long number) {
    return !isBelow(number, peer.height() + WINDOW);
  }

  /** Reads the heights in the peers' StateInfos, and stops waiting for dead and stalled peers. */
  private void readAdvertisedHeights() {
    if (peers.isEmpty()) {
      return;
    }
    Now now = loop.now();
    Map<PkiId, Long> heights = new HashMap<>();
    gossip
        .peers()
        .forEach(peer -> heights.put(peer.member().pkiId(), peer.properties().ledgerHeight()));
    peers.keySet().retainAll(heights.keySet());
    peers.forEach((peer, progress) -> progress.reached(heights.getOrDefault(peer, 0L), now));
    peers.values().removeIf(peer -> peer.isStalled(STALL_TIMEOUT, now));
  }

  /**
   * Polls each slow peer that is due for a poll, and returns how long to wait before checking
   * again.
   */
  private Duration askSlowPeers(long number) {
    Now now = loop.now();
    Duration wait = STALL_TIMEOUT;
    for (var peer : peers.entrySet()) {
      PeerProgress progress = peer.getValue();
      if (isSlow(progress, number)) {
        if (!progress.untilDue(now).isPositive()) {
          ask(peer.getKey(), number - WINDOW / 2);
          progress.asked(now);
        }
        Duration next = progress.untilDue(now);
        wait = next.compareTo(wait) < 0 ? next : wait;
      }
    }
    return wait;
  }

  /** If the request fails, only the height that the peer advertises can end the wait. */
  private void ask(PkiId peer, long number) {
    loop.when(
        gossip.fetch(new PeerAddress(peer, Endpoint.NONE), new RemoteStateRequest(number, number)),
        blocks -> receive(peer, blocks),
        failure -> {});
  }

  private void receive(PkiId from, List<Payload> blocks) {
    PeerProgress peer = peers.get(from);
    if (peer != null) {
      blocks.forEach(block -> peer.reached(block.number() + 1, loop.now()));
      peer.answered(!blocks.isEmpty(), loop.now());
      check();
    }
  }
}
