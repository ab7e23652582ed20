// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.delivery;

import static dev.hearsay.domain.id.BlockNumbers.isBelow;

import dev.hearsay.application.loop.SystemTime;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.IncomingMessage;
import dev.hearsay.application.service.MessageFilter;
import dev.hearsay.application.service.Subscription;
import dev.hearsay.domain.channel.ChannelPeer;
import dev.hearsay.domain.connection.PeerAddress;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content.Payload;
import dev.hearsay.domain.message.Content.RemoteStateRequest;
import dev.hearsay.domain.message.Content.RemoteStateResponse;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Tag;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Throttles a leader while it is catching up, so that it does not publish blocks faster than the
 * peers in its organization can commit them. A Fabric peer rejects any block whose number is 20 or
 * more above the peer's height, and can then obtain that block only through state transfer
 * (election and state transfer §B.3).
 *
 * <p>Peers advertise their heights only every few seconds, so the throttle requests a block from
 * each peer that may be lagging. The response shows whether the peer has that block. A peer that
 * was already lagging when throttling began, or that has stalled, does not delay the others.
 *
 * <p>Confined to one thread, except for {@link #close}.
 */
final class PublishThrottle implements AutoCloseable {

  /** A peer accepts only blocks whose numbers are below its height plus this window. */
  private static final long WINDOW = 20;

  private static final Duration STALL_TIMEOUT = Duration.ofSeconds(10);

  private final GossipService service;
  private final ChannelId channel;
  private final Supplier<Now> clock = new SystemTime();

  /** The peers that the leader waits for while it catches up. */
  private final Map<PkiId, PeerProgress> peers = new HashMap<>();

  private boolean begun;

  private volatile boolean closed;

  PublishThrottle(GossipService service, ChannelId channel) {
    this.service = service;
    this.channel = channel;
  }

  /**
   * Waits until the peers are ready to accept a block.
   *
   * @param beforeWaiting an action that runs first, and only if a wait is necessary
   */
  void awaitPeers(long number, Runnable beforeWaiting) throws InterruptedException {
    if (!begun) {
      begun = true;
      begin(number);
    }
    if (!closed && isAnySlow(number)) {
      beforeWaiting.run();
      try (Subscription<IncomingMessage> answers = answers()) {
        while (!closed && isAnySlow(number)) {
          answers.poll(askSlowPeers(number)).ifPresent(this::receive);
          readAdvertisedHeights();
        }
      }
    }
  }

  private void begin(long number) {
    Now now = clock.get();
    for (ChannelPeer peer : service.peersOfChannel(channel)) {
      long height = peer.properties().ledgerHeight();
      if (service.isInMyOrg(peer.member().pkiId()) && isBelow(number, height + WINDOW)) {
        peers.put(peer.member().pkiId(), new PeerProgress(height, now));
      }
    }
  }

  /**
   * Subscribes to state transfer responses. Close the subscription promptly, because while it is
   * open, it intercepts the responses that the node itself would otherwise handle.
   */
  private Subscription<IncomingMessage> answers() {
    return service.acceptPassThrough(
        MessageFilter.<IncomingMessage>everything().in(channel).saying(RemoteStateResponse.class));
  }

  /**
   * Returns whether any tracked peer is too far behind to accept new blocks as soon as they are
   * created.
   */
  boolean isAnyBehind(long number) {
    return peers.values().stream().anyMatch(peer -> isBelow(peer.height() + WINDOW / 2, number));
  }

  private boolean isAnySlow(long number) {
    return peers.values().stream().anyMatch(peer -> isSlow(peer, number));
  }

  private static boolean isSlow(PeerProgress peer, long number) {
    return !isBelow(number, peer.height() + WINDOW);
  }

  /** Reads the heights in the peers' StateInfos, and stops waiting for dead and stalled peers. */
  void readAdvertisedHeights() {
    if (peers.isEmpty()) {
      return;
    }
    Now now = clock.get();
    Map<PkiId, Long> heights = new HashMap<>();
    service
        .peersOfChannel(channel)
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
    Now now = clock.get();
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

  private void ask(PkiId peer, long number) {
    GossipMessage request =
        new GossipMessage(number, channel, Tag.CHAN_OR_ORG, new RemoteStateRequest(number, number));
    var ignored = service.send(request, new PeerAddress(peer, Endpoint.NONE));
  }

  private void receive(IncomingMessage answer) {
    PeerProgress peer = peers.get(answer.from().peer().pkiId());
    if (peer != null && answer.content() instanceof RemoteStateResponse(List<Payload> blocks)) {
      Now now = clock.get();
      blocks.forEach(block -> peer.reached(block.number() + 1, now));
      peer.answered(!blocks.isEmpty(), now);
    }
  }

  /**
   * Resets the throttle once the leader has caught up, because from then on, the leader's blocks
   * are new to every peer.
   */
  void caughtUp() {
    begun = false;
    peers.clear();
  }

  /** Cancels the current wait and all future waits. */
  @Override
  public void close() {
    closed = true;
  }
}
