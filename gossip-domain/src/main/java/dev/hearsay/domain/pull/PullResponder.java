// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.pull;

import dev.hearsay.domain.connection.Messenger;
import dev.hearsay.domain.connection.NodeServices;
import dev.hearsay.domain.connection.Rejections;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.ConnectionInfo;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.PullType;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.domain.time.Now;
import dev.hearsay.domain.time.RateLimiter;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The responding side of a pull (dissemination §6.2). It answers {@code hello} messages with
 * digests, and answers requests with items.
 */
final class PullResponder {

  private final PullTopic topic;
  private final PullLimits limits;
  private final PullMediator mediator;
  private final Messenger messenger;
  private final Randomness randomness;
  private final Rejections rejections;
  private final HelloTable hellos;

  /**
   * Limits the rate, in bytes per second, at which items are sent to each peer. Each peer's token
   * bucket holds one second's worth of bytes.
   */
  private final RateLimiter<PkiId> byteLimiter;

  private boolean stopped;

  PullResponder(
      PullTopic topic,
      PullSettings settings,
      PullMediator mediator,
      NodeServices<PullTimer> services) {
    this.topic = topic;
    this.limits = settings.limits();
    this.mediator = mediator;
    this.messenger = services.messenger();
    this.randomness = services.randomness();
    this.rejections = services.rejections();
    this.hellos = new HelloTable(settings.requestWaitTime(), limits);
    long bytes = limits.maxPeerBytesPerSecond();
    this.byteLimiter = RateLimiter.perSecond(bytes, bytes, limits.maxHellos());
  }

  void stop() {
    stopped = true;
  }

  /**
   * Responds with the digests that the requester is allowed to receive. As in Fabric, no response
   * is sent if there are none. However, if the peer's {@code hello} message includes a hint about
   * what the peer already has, an empty response is sent, so that the peer does not have to wait.
   */
  void hello(Content.GossipHello hello, ConnectionInfo from, Now now) {
    if (stopped) {
      return;
    }
    if (!hellos.remember(from.peer().pkiId(), hello.nonce(), now)) {
      rejections.add(Rejection.OVERLOADED, from, "too many hellos");
      return;
    }
    List<Bytes> names = limited(mediator.offer(from, hello.metadata(), now));
    if (!names.isEmpty() || !hello.metadata().isEmpty()) {
      respond(from, new Content.DataDigest(hello.nonce(), names, topic.type()), now);
    }
  }

  /**
   * Responds with the items that the requester is allowed to receive. No response is sent if there
   * are none. If a peer exceeds its rate limit or asks only for blocks that this node does not
   * have, however, an empty response is sent immediately.
   */
  void request(Content.DataRequest request, ConnectionInfo from, Now now) {
    if (stopped) {
      return;
    }
    switch (hellos.use(from.peer().pkiId(), request.nonce(), now)) {
      case NONE -> reject(request, Rejection.UNSOLICITED, "request without a hello", from, now);
      case USED_UP ->
          reject(request, Rejection.OVERLOADED, "too many requests after one hello", from, now);
      case COVERED -> answer(request, from, now);
    }
  }

  private void reject(
      Content.DataRequest request, Rejection reason, String detail, ConnectionInfo from, Now now) {
    rejections.add(reason, from, detail);
    decline(request, from, now);
  }

  /**
   * Tells a peer that no block will follow, so that it does not wait for as long as a large one
   * takes.
   */
  private void decline(Content.DataRequest request, ConnectionInfo from, Now now) {
    if (topic.type() == PullType.BLOCK) {
      respond(from, new Content.DataUpdate(request.nonce(), List.of(), topic.type()), now);
    }
  }

  /** Answers a request, whether or not a {@code hello} message preceded it. */
  void answer(Content.DataRequest request, ConnectionInfo from, Now now) {
    if (request.digests().size() > limits.maxDigests()) {
      rejections.add(
          Rejection.TOO_MANY_ELEMENTS, from, request.digests().size() + " names in a request");
      return;
    }
    PkiId peer = from.peer().pkiId();
    if (!byteLimiter.permits(peer, now)) {
      rejections.add(Rejection.OVERLOADED, from, "too many bytes requested");
      respond(from, new Content.DataUpdate(request.nonce(), List.of(), topic.type()), now);
      return;
    }
    Predicate<Bytes> disclosed = mediator.disclosedTo(from, now);
    List<Bytes> names = collect(new LinkedHashSet<>(request.digests()), disclosed);
    if (!names.isEmpty()) {
      byteLimiter.take(peer, names.stream().mapToLong(mediator::sizeOf).sum(), now);
      if (!mediator.respondLater(from, request.nonce(), names, now)) {
        List<Envelope> items =
            names.stream().map(name -> mediator.item(name).orElseThrow()).toList();
        respond(from, new Content.DataUpdate(request.nonce(), items, topic.type()), now);
      }
    } else if (request.digests().stream().allMatch(name -> mediator.sizeOf(name) == 0)) {
      decline(request, from, now);
    }
  }

  /**
   * Returns the names of the items that fit in one response. The first item is always included, no
   * matter how large it is.
   */
  private List<Bytes> collect(Set<Bytes> names, Predicate<Bytes> disclosed) {
    List<Bytes> items = new ArrayList<>();
    long bytes = 0;
    for (Bytes name : names) {
      long weight = disclosed.test(name) ? mediator.sizeOf(name) : 0;
      if (weight > 0 && (items.isEmpty() || bytes + weight <= limits.maxUpdateBytes())) {
        items.add(name);
        bytes += weight;
      }
    }
    return items;
  }

  private List<Bytes> limited(List<Bytes> names) {
    return names.size() <= limits.maxDigests()
        ? names
        : randomness.choose(names, limits.maxDigests(), name -> true);
  }

  private void respond(ConnectionInfo to, Content.Pull answer, Now now) {
    messenger.respond(to, topic.message(answer), now);
  }
}
