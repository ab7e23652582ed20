// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block;

import static dev.hearsay.domain.id.BlockNumbers.isBelow;

import dev.hearsay.domain.block.RangeRequests.Request;
import dev.hearsay.domain.connection.Messenger;
import dev.hearsay.domain.connection.NodeServices;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Content.DataMessage;
import dev.hearsay.domain.message.Content.Payload;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.message.TagRules;
import dev.hearsay.domain.port.MessageCodec;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.domain.port.Scheduler;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Requests older blocks by range, from several peers at once.
 *
 * <p>Fabric's peers offer only their newest eleven blocks by pull, but serve older ones from their
 * ledgers. So when this node is {@link #farBehind}, or the lowest gap has not moved for a while,
 * its blocks are requested from peers that claim to have them: different ranges, one at a time from
 * each peer. {@link TransferPeers} chooses peers and ranges. While none can be asked, this waits;
 * it never ends before the gap is closed.
 *
 * <p>The first request goes out alone, until a block of its response is delivered. Others follow as
 * long as they are not too far ahead of the lowest missing block, for which a ledger waits.
 *
 * <p>A request times out after three seconds, or later if its blocks are large. Its response is
 * accepted even then. The blocks are verified like all others.
 */
final class StateTransfer {

  /** The largest difference between the numbers of a range that Fabric answers. */
  static final long MAX_SPAN = 10;

  /** How many peers are asked at a time. */
  static final int MAX_REQUESTS = 8;

  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(3);

  private final ChannelId channel;
  private final Messenger messenger;
  private final MessageCodec codec;
  private final Scheduler<BlockTimer> timers;
  private final Randomness randomness;
  private final BlockReports reports;
  private final DeliveredBlocks delivered;
  private final MissingBlocks missing;
  private final BlockGate gate;
  private final BlockFetcher.Receiver receiver;
  private final LookAhead lookAhead;
  private final TransferPeers peers;
  private final BlockRequests allRequests;
  private final BlockFetcher.InTransit inTransit;
  private final RangeRequests requests = new RangeRequests();

  /** The first number of the gap at the last check; -1 if there was none. */
  private long seen = -1;

  /** Whether the gap is to be closed by requests. */
  private boolean active;

  /** Whether a request has brought blocks, and others are under way since. */
  private boolean isServed;

  /** Whether all that may be requested now is under way, so that a delivered block permits more. */
  private boolean isFull;

  private boolean waiting;

  StateTransfer(
      ChannelId channel,
      NodeServices<BlockTimer> services,
      TransferPeers peers,
      DeliveredBlocks delivered,
      MissingBlocks missing,
      BlockGate gate,
      BlockRequests allRequests,
      BlockFetcher.InTransit inTransit,
      BlockFetcher.Receiver receiver) {
    this.channel = channel;
    this.messenger = services.messenger();
    this.codec = services.codec();
    this.timers = services.timers();
    this.randomness = services.randomness();
    this.reports = new BlockReports(channel, services);
    this.delivered = delivered;
    this.missing = missing;
    this.gate = gate;
    this.receiver = receiver;
    this.peers = peers;
    this.allRequests = allRequests;
    this.inTransit = inTransit;
    this.lookAhead = gate.lookAhead();
  }

  // ---- requests

  /** Called at intervals: begins to request a gap that has not moved since the last call. */
  void checkGap(Now now) {
    peers.forgetAllWithout(delivered.height());
    long begin = wantedFrom(delivered.height()).map(BlockRange::from).orElse(-1L);
    active |= begin != -1 && begin == seen;
    seen = begin;
    request(now);
  }

  /**
   * So much is missing that the pull would take too long: begins to request it at once.
   *
   * @return whether any request is under way
   */
  boolean farBehind(Now now) {
    active = true;
    request(now);
    return !requests.isEmpty();
  }

  /** Whether missing blocks arrive by ranges, so that nothing else needs to fetch them. */
  boolean isBringing() {
    return active && isServed && !requests.isEmpty();
  }

  /** A block was delivered, so others may be requested. */
  void delivered(Now now) {
    if (isFull || requests.isEmpty()) {
      request(now);
    }
  }

  /** Requests as much as possible, if the gap is to be closed by requests. */
  void request(Now now) {
    active &= missing.isAnyRangeUndelivered();
    while (active && requests.size() < MAX_REQUESTS && requestNext(now)) {
      isFull = false;
    }
  }

  /** The lowest range to request from a number on; empty also if it would not be accepted. */
  private Optional<BlockRange> wantedFrom(long number) {
    return missing.missingFrom(number).filter(range -> gate.wants(range.from()));
  }

  /** Like {@link #wantedFrom}, without the blocks that are in transit. */
  private Optional<BlockRange> requestableFrom(long number, Now now) {
    Optional<BlockRange> range = wantedFrom(number);
    while (range.isPresent() && inTransit.contains(range.get().from(), now)) {
      range = wantedFrom(range.get().from() + 1);
    }
    return range.map(free -> endBeforeTransit(free, now));
  }

  private BlockRange endBeforeTransit(BlockRange range, Now now) {
    for (long step = 1; step <= MAX_SPAN && isBelow(range.from() + step, range.to()); step++) {
      if (inTransit.contains(range.from() + step, now)) {
        return new BlockRange(range.from(), range.from() + step);
      }
    }
    return range;
  }

  private boolean requestNext(Now now) {
    long ahead = lookAhead.blocks();
    Optional<BlockRange> free =
        requests
            .lowestFree(number -> requestableFrom(number, now))
            .filter(range ->
                isBelow(range.from() - delivered.height(), lookAhead.isSizeKnown() ? ahead : 1));
    isFull = free.isEmpty();
    return free.isPresent()
        && request(free.get(), delivered.height() + ahead - free.get().from(), now);
  }

  private boolean request(BlockRange range, long most, Now now) {
    Optional<TransferPeers.Target> next = peers.next(range, most, requests, now);
    if (next.isPresent()) {
      send(next.get(), now);
    } else if (!waiting && requests.isEmpty()) {
      peers.shortestPause(now).ifPresent(this::await);
    }
    return next.isPresent();
  }

  private void send(TransferPeers.Target target, Now now) {
    long nonce = randomness.nextLong();
    requests.add(new Request(nonce, target.peer().pkiId(), target.range()));
    allRequests.sent(target.peer().pkiId(), RangeReader.numbersOf(target.range()), now);
    messenger.send(target.peer().address(), message(nonce, target.range()), now);
    timers.schedule(RESPONSE_TIMEOUT, new BlockTimer.StateResponseOverdue(nonce));
  }

  private void await(Duration pause) {
    waiting = true;
    timers.schedule(pause, new BlockTimer.TransferPauseOver());
  }

  /** A peer can be asked again. */
  void pauseOver(Now now) {
    waiting = false;
    request(now);
  }

  /** The timer of a request is due. If its blocks may still be in transit, it gets more time. */
  void responseOverdue(long nonce, Now now) {
    Optional<Request> unanswered = requests.find(nonce);
    if (unanswered.isEmpty()) {
      return;
    }
    Request request = unanswered.get();
    Duration left = allRequests.timeLeft(request.range().first(), now);
    if (left.isPositive()) {
      timers.schedule(left, new BlockTimer.StateResponseOverdue(nonce));
    } else {
      requests.expire(request);
      isServed &= !requests.isEmpty();
      peers.silent(request.peer(), request.range(), now);
      request(now);
    }
  }

  // ---- responses

  /** Handles a response. It counts once, however late, and only from the peer that was asked. */
  void receive(long nonce, List<Payload> payloads, PkiId from, Now now) {
    Optional<Request> request = requests.answer(nonce, from);
    if (request.isEmpty()) {
      reports.rejected(Rejection.UNSOLICITED, from, nonce);
    } else if (payloads.size() > MAX_SPAN + 1) {
      reports.rejected(Rejection.TOO_MANY_ELEMENTS, from, payloads.size());
      rejected(from, now);
    } else {
      long bytes = payloads.stream().mapToLong(payload -> payload.block().length()).sum();
      allRequests.answered(from, request.get().range().first(), bytes, now);
      payloads.forEach(payload -> admit(payload, request.get(), now));
      answered(request.get(), payloads, now);
    }
  }

  private void admit(Payload payload, Request request, Now now) {
    allRequests.received(request.peer(), payload.number());
    SignedMessage block = asMessage(payload);
    Optional<Rejection> rejection =
        request.covers(payload.number())
            ? receiver.admit(block, request.peer(), now)
            : Optional.of(Rejection.UNEXPECTED_ELEMENT);
    rejection.ifPresent(reason -> reports.rejected(reason, request.peer(), payload.number()));
  }

  /** Notes how useful a response was, and asks for more. */
  private void answered(Request request, List<Payload> payloads, Now now) {
    long first = request.range().first();
    boolean isUseful = payloads.stream().anyMatch(payload -> payload.number() == first);
    isServed = isUseful || (isServed && !requests.isEmpty());
    if (!isUseful) {
      peers.lacks(request.peer(), request.range(), now);
    } else if (wasRefused(first)) {
      peers.rejected(request.peer(), now);
    } else {
      peers.answered(request.peer(), request.range());
    }
    request(now);
  }

  /** Whether a block that has just arrived is neither delivered nor in verification, but wanted. */
  private boolean wasRefused(long number) {
    return wantedFrom(number).filter(range -> range.from() == number).isPresent();
  }

  /** A requested block is invalid: its sender is not asked for a while. */
  void rejected(PkiId peer, Now now) {
    peers.rejected(peer, now);
    request(now);
  }

  /** The block as a data message. Private data that may come with it is dropped. */
  private SignedMessage asMessage(Payload payload) {
    GossipMessage message =
        message(0, new DataMessage(new Payload(payload.number(), payload.block(), List.of())));
    return new SignedMessage(Envelope.unsigned(codec.encode(message)), message);
  }

  private GossipMessage message(long correlation, Content content) {
    return new GossipMessage(correlation, channel, TagRules.tagFor(content), content);
  }
}
