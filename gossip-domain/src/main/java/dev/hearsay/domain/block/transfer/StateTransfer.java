// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block.transfer;

import static dev.hearsay.domain.id.BlockNumbers.isBelow;
import static dev.hearsay.domain.id.BlockNumbers.lower;

import dev.hearsay.domain.block.BlockRange;
import dev.hearsay.domain.block.BlockReports;
import dev.hearsay.domain.block.BlockTimer;
import dev.hearsay.domain.block.missing.BlockRequests;
import dev.hearsay.domain.block.missing.LocalSource;
import dev.hearsay.domain.block.missing.MissingBlocks;
import dev.hearsay.domain.block.state.BlockContext;
import dev.hearsay.domain.block.state.BlockExtension;
import dev.hearsay.domain.block.state.BlockGate;
import dev.hearsay.domain.block.state.DeliveredBlocks;
import dev.hearsay.domain.block.state.LookAhead;
import dev.hearsay.domain.block.transfer.RangeRequests.Request;
import dev.hearsay.domain.connection.Messenger;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.limit.BoundedCollections;
import dev.hearsay.domain.message.Content.Payload;
import dev.hearsay.domain.message.Content.RemoteStateRequest;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.message.TagRules;
import dev.hearsay.domain.port.BlockMessages;
import dev.hearsay.domain.port.MessageCodec;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.domain.port.Scheduler;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Requests ranges of older blocks from several peers in parallel.
 *
 * <p>Fabric peers offer only their newest eleven blocks by pull, but serve older blocks from their
 * ledgers. When this node is far behind, or the lowest gap has not moved for a while, the missing
 * blocks are therefore requested from peers that claim to have them. Each peer is asked for a
 * different range, one range at a time. {@link TransferPeers} chooses the peers and ranges. If no
 * peer can be asked, the transfer waits. It does not end until the gap is closed.
 *
 * <p>Only one request is sent at first. Once a block from the response is delivered, more requests
 * follow. These requests extend only a limited distance beyond the lowest missing block, because a
 * ledger cannot append later blocks until that block arrives.
 *
 * <p>A request times out after three seconds, or later if {@link BlockRequests} still expects it. A
 * late response is still accepted. The blocks are verified like any others.
 */
public final class StateTransfer {

  /** The maximum difference between the first and last number of a range that Fabric will serve. */
  static final long MAX_SPAN = 10;

  /** The maximum number of peers that are asked concurrently. */
  static final int MAX_REQUESTS = 8;

  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(3);

  /** Receives fetched blocks. */
  public interface Receiver {

    /**
     * Submits a requested block for verification.
     *
     * @return the reason if the block is rejected without verification, or empty if it is being
     *     verified
     */
    Optional<Rejection> admit(SignedMessage block, PkiId from, Now now);
  }

  private final ChannelId channel;
  private final Messenger messenger;
  private final MessageCodec codec;
  private final Scheduler<BlockTimer> timers;
  private final Randomness randomness;
  private final BlockReports reports;
  private final DeliveredBlocks delivered;
  private final MissingBlocks missing;
  private final BlockGate gate;
  private final Receiver receiver;
  private final LookAhead lookAhead;
  private final TransferPeers peers;
  private final BlockRequests allRequests;
  private final LocalSource source;
  private final Supplier<BlockExtension> extension;
  private final RangeRequests requests = new RangeRequests();

  /** The senders of the latest blocks that were submitted for verification. */
  private final Map<Long, PkiId> admitted = BoundedCollections.map(LookAhead.MAX_BLOCKS);

  /** The first block number in the gap as of the previous check, or -1 if there was no gap. */
  private long seen = -1;

  /** Whether state transfer is being used to close the gap. */
  private boolean active;

  /**
   * Whether a request has returned blocks, and requests have been outstanding ever since. An
   * unanswered request proves nothing: if it suspended pull, peers that never respond could keep
   * the node from catching up. See {@code RecoveryScenario.BEHIND_SILENT_PEERS}.
   */
  private boolean isServed;

  /** The time at which the earliest {@link BlockTimer.TransferPauseOver} timer fires. */
  private long resumeNanos;

  public StateTransfer(
      BlockContext context,
      TransferPeers peers,
      MissingBlocks missing,
      BlockRequests allRequests,
      LocalSource source,
      Receiver receiver) {
    this.channel = context.channel();
    this.messenger = context.services().messenger();
    this.codec = context.services().codec();
    this.timers = context.services().timers();
    this.randomness = context.services().randomness();
    this.reports = context.reports();
    this.delivered = context.delivered();
    this.missing = missing;
    this.gate = context.gate();
    this.extension = context::extension;
    this.receiver = receiver;
    this.peers = peers;
    this.allRequests = allRequests;
    this.source = source;
    this.lookAhead = context.gate().lookAhead();
  }

  // ---- requests

  /**
   * Starts requesting the blocks in the lowest gap if the gap has not moved since the previous
   * call. Called periodically.
   */
  public void checkGap(Now now) {
    peers.forgetAllWithout(delivered.height(), now);
    long begin = wantedFrom(delivered.height()).map(BlockRange::from).orElse(-1L);
    active |= begin != -1 && begin == seen;
    seen = begin;
    request(now);
  }

  /**
   * Starts requesting blocks immediately, because push and pull would take too long.
   *
   * @return whether any request is outstanding
   */
  public boolean start(Now now) {
    active = true;
    request(now);
    return !requests.isEmpty();
  }

  /**
   * Returns whether state transfer is delivering the missing blocks, in which case no other
   * fetching is needed. Pull would only download the same blocks again. See {@code
   * RecoveryScenario.BEHIND_DURING_LARGE_PUSHES}.
   */
  public boolean isDelivering() {
    return active && isServed && !requests.isEmpty();
  }

  /** Sends as many requests as possible if state transfer is active. */
  public void request(Now now) {
    active &= missing.isAnyRangeUndelivered();
    boolean mayRequest = active;
    while (mayRequest && requests.size() < MAX_REQUESTS) {
      mayRequest = requestNext(now);
    }
    reportWaiting(now);
  }

  private void reportWaiting(Now now) {
    long next = delivered.height();
    requests
        .covering(next)
        .ifPresent(sent -> source.awaiting(next, sent.peer(), sent.nonce(), now));
  }

  /**
   * Returns the lowest range to request that starts at or above the given number. Returns empty if
   * there is no such range or the gate would reject its blocks.
   */
  private Optional<BlockRange> wantedFrom(long number) {
    return missing.missingFrom(number).filter(range -> gate.wants(range.from()));
  }

  /**
   * Returns the same range as {@link #wantedFrom}, but without the leading blocks that are in
   * transit or too large.
   */
  private Optional<BlockRange> requestableFrom(long number, Now now) {
    Optional<BlockRange> range = wantedFrom(number);
    while (range.isPresent() && isExcluded(range.get().from(), now)) {
      range = wantedFrom(range.get().from() + 1);
    }
    return range;
  }

  private boolean isExcluded(long number, Now now) {
    return missing.isInTransit(number, now) || peers.haveOnlyOversized(number);
  }

  /**
   * Ends a range before the first block that is in transit or too large. Otherwise, the response
   * would carry a second copy of that block, or one that is rejected. See {@code
   * StateTransferTest}.
   */
  private BlockRange endBeforeExcluded(BlockRange range, Now now) {
    for (long step = 1; step <= MAX_SPAN && isBelow(range.from() + step, range.to()); step++) {
      if (isExcluded(range.from() + step, now)) {
        return new BlockRange(range.from(), range.from() + step);
      }
    }
    return range;
  }

  /**
   * Sends only one request until the block size is known. Parallel requests for blocks that turn
   * out to be large would all time out, and be sent again. See {@code
   * RecoveryScenario.RANGES_WITHOUT_PROGRESS}.
   */
  private boolean requestNext(Now now) {
    long ahead = lookAhead.blocks();
    Optional<BlockRange> free =
        requests
            .lowestFree(number -> requestableFrom(number, now))
            .filter(range ->
                isBelow(range.from() - delivered.height(), lookAhead.isSizeKnown() ? ahead : 1))
            .map(range -> endBeforeExcluded(range, now));
    return free.isPresent()
        && request(free.get(), delivered.height() + ahead - free.get().from(), now);
  }

  private boolean request(BlockRange range, long most, Now now) {
    Optional<TransferPeers.Target> next =
        peers.next(range, most, delivered.firstRequired(), requests, now);
    if (next.isPresent()) {
      send(next.get(), now);
    } else if (requests.isEmpty()) {
      peers.shortestPause(now).ifPresent(pause -> await(pause, now));
    }
    return next.isPresent();
  }

  private void send(TransferPeers.Target target, Now now) {
    long nonce = extension.get().newRangeNonce(randomness);
    requests.add(new Request(nonce, target.peer().pkiId(), target.range()));
    allRequests.sent(target.peer().pkiId(), numbersOf(target.range()), /* isPull= */ false, now);
    GossipMessage message =
        new GossipMessage(nonce, channel, TagRules.tagFor(target.range()), target.range());
    messenger.send(target.peer().address(), message, now);
    timers.schedule(RESPONSE_TIMEOUT, new BlockTimer.StateResponseOverdue(nonce));
  }

  /**
   * Schedules a call to {@link #request}, unless one is due in time. If all peers were paused,
   * nothing else would resume the transfer before the next sweep. See {@code EarlyBlocksTest}.
   */
  private void await(Duration pause, Now now) {
    long left = resumeNanos - now.elapsedNanos();
    if (left <= 0 || pause.toNanos() < left) {
      resumeNanos = now.elapsedNanos() + pause.toNanos();
      timers.schedule(pause, new BlockTimer.TransferPauseOver());
    }
  }

  /** Handles a request timeout. The timeout is extended if the blocks may still be in transit. */
  public void responseOverdue(long nonce, Now now) {
    Optional<Request> unanswered = requests.find(nonce);
    if (unanswered.isEmpty()) {
      return;
    }
    Request request = unanswered.get();
    Duration left = allRequests.timeLeft(request.range().first(), now);
    if (left.isPositive()) {
      timers.schedule(left, new BlockTimer.StateResponseOverdue(nonce));
      long first = request.range().first();
      if (allRequests.isArriving(first, now) && isStillWanted(first)) {
        peers.second(request, requests, now).ifPresent(target -> send(target, now));
      }
      reportWaiting(now);
    } else {
      expire(request, now);
      request(now);
    }
  }

  /**
   * Ends the request to a disconnected peer and pauses further requests to it. The next range is
   * shorter, as after a timeout, because an oversized response also closes the link.
   */
  public void disconnected(PkiId peer, Now now) {
    requests
        .sentTo(peer)
        .ifPresent(request -> {
          expire(request, now);
          pause(peer, now);
        });
  }

  private void expire(Request request, Now now) {
    requests.expire(request);
    isServed &= !requests.isEmpty();
    peers.silent(request.peer(), request.range(), now);
  }

  // ---- responses

  /** Returns whether a response with this nonce belongs to one of this transfer's requests. */
  public boolean expects(long nonce) {
    return requests.contains(nonce);
  }

  /**
   * Handles a response. A response is accepted only once and only from the peer that was asked, no
   * matter how late it arrives.
   */
  public void receive(long nonce, List<Payload> payloads, PkiId from, Now now) {
    Optional<Request> request = requests.answer(nonce, from);
    if (request.isEmpty()) {
      reports.rejected(Rejection.UNSOLICITED, from, nonce);
    } else if (payloads.size() > MAX_SPAN + 1) {
      reports.rejected(Rejection.TOO_MANY_ELEMENTS, from, payloads.size());
      pause(from, now);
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
    rejection.ifPresentOrElse(
        reason -> notAdmitted(payload.number(), reason, request.peer()),
        () -> admitted.put(payload.number(), request.peer()));
  }

  private void notAdmitted(long number, Rejection reason, PkiId peer) {
    reports.rejected(reason, peer, gate.notAdmitted(reason, peer, number));
    recordIfUnverified(number, reason, peer);
  }

  private void recordIfUnverified(long number, Rejection reason, PkiId peer) {
    if (BlockGate.leavesUnverified(reason) && !delivered.isPast(number)) {
      peers.couldNotVerify(peer, number, delivered.height());
    }
  }

  /** Records how useful a response was, and requests more blocks. */
  private void answered(Request request, List<Payload> payloads, Now now) {
    long first = request.range().first();
    boolean isUseful = payloads.stream().anyMatch(payload -> payload.number() == first);
    isServed = isUseful || (isServed && !requests.isEmpty());
    if (!isUseful) {
      peers.lacks(request.peer(), request.range(), now);
    } else if (isStillWanted(first)) {
      peers.rejected(request.peer(), now);
    } else {
      peers.answered(request.peer(), request.range());
      source.servedBy(request.peer());
    }
    request(now);
  }

  /**
   * Returns whether a block is still wanted, meaning that it was not delivered and is not being
   * verified.
   */
  private boolean isStillWanted(long number) {
    return wantedFrom(number).filter(range -> range.from() == number).isPresent();
  }

  /**
   * Pauses requests to a peer if its rejected block came in a range. Pull keeps fetching blocks
   * that the ledger cannot verify yet, which would otherwise extend the pause indefinitely.
   */
  public void rejected(long number, Rejection reason, PkiId peer, Now now) {
    if (admitted.remove(number, peer)) {
      recordIfUnverified(number, reason, peer);
      peers.rejected(peer, now);
    }
    request(now);
  }

  private void pause(PkiId peer, Now now) {
    peers.rejected(peer, now);
    request(now);
  }

  /** Wraps a block in a data message, dropping any private data that came with it. */
  private SignedMessage asMessage(Payload payload) {
    boolean isEncoded = extension.get().acceptedEncoding().isEncoded(payload);
    return BlockMessages.encode(codec, channel, isEncoded ? payload : payload.withoutPrivateData());
  }

  /**
   * Returns the block numbers in a range, up to the number of blocks that a Fabric peer serves per
   * request.
   */
  public static List<Long> numbersOf(RemoteStateRequest range) {
    List<Long> numbers = new ArrayList<>();
    if (!isBelow(range.last(), range.first())) {
      long span = lower(range.last() - range.first(), MAX_SPAN);
      for (long i = 0; i <= span; i++) {
        numbers.add(range.first() + i);
      }
    }
    return numbers;
  }
}
