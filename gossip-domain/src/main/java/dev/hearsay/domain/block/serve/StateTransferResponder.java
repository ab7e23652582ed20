// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block.serve;

import dev.hearsay.domain.connection.Messenger;
import dev.hearsay.domain.connection.NodeServices;
import dev.hearsay.domain.connection.Rejections;
import dev.hearsay.domain.event.ResourceUsage;
import dev.hearsay.domain.id.BlockId;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.ConnectionInfo;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.port.AdapterException;
import dev.hearsay.domain.port.BlockReader;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.Offload;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Serves range requests for all of a node's channels, and those pull requests whose blocks must be
 * read from a ledger or encoded.
 *
 * <p>A peer that is allowed to read the channel receives a response even if there are no blocks to
 * return, because the peer would otherwise wait for three seconds. As in Fabric, requests from any
 * other peer are rejected without a response. A request is also left unanswered if its first block
 * is still being sent to the peer, because an empty response would imply that this node does not
 * have the block.
 *
 * <p>A {@link RangeReader} reads the blocks outside the node loop. Only a few requests are served
 * at a time, and only one per peer. A request also waits until the previous response has been sent,
 * because several large responses would overflow the peer's send queue. If too many requests are
 * waiting, a new request is dropped, as in Fabric. As long as a large backlog of data is waiting to
 * be sent to slow peers, each response contains only one block.
 *
 * <p>A read that has stalled delays only the requests for its own channel.
 *
 * <p>Owned by the node loop.
 *
 * <p>Stored blocks are read for two peers at a time, and a read counts as stalled after 5 s. If
 * four reads hang, peers must get stored blocks from a different node.
 */
public final class StateTransferResponder {

  private static final int MAX_READS = 2;

  /** Also counts stalled reads, which all need memory when a hung disk recovers. */
  private static final int MAX_READS_WITH_STALLED = 2 * MAX_READS;

  static final Duration UNTIL_STALLED = Duration.ofSeconds(5);
  static final int MAX_WAITING = 1_000;
  static final long MAX_UNSENT_BYTES = 64L * 1024 * 1024;
  static final int MAX_WAITING_PER_PEER = 50;

  private final RangeReader reader;
  private final Messenger messenger;
  private final LongSupplier unsentBytes;
  private final Offload<Completed> offload;
  private final Rejections rejections;
  private final Map<RangeFor, Read> reading = new HashMap<>();
  private final DigestRequests digests = new DigestRequests(this);
  private final Queue<Waiting> waiting = new ArrayDeque<>();

  /** The first block of each response that may not have been sent completely. */
  private final Map<Route, BlockId> unsent = new HashMap<>();

  /** The origin of a request. A stalled link does not delay the requests on a peer's new link. */
  private record Route(PkiId peer, LinkId link) {
    Route(ConnectionInfo from) {
      this(from.peer().pkiId(), from.link());
    }
  }

  /** The result of an offloaded read, to be passed to {@link #complete}. */
  public sealed interface Completed {

    /** Returns the peer that sent the request. */
    PkiId requester();

    /** Returns the channel of the request. */
    ChannelId channel();

    /** The response is ready to be sent. */
    record Answered(PkiId requester, SignedMessage response) implements Completed {
      @Override
      public ChannelId channel() {
        return response.message().channel();
      }
    }

    /** The peer does not satisfy the channel's Readers policy. */
    record NotReader(PkiId requester, ChannelId channel) implements Completed {}

    /** The crypto adapter has failed to evaluate that policy. */
    record Unchecked(PkiId requester, ChannelId channel, String detail) implements Completed {}
  }

  /**
   * A queued request. The requested blocks are not looked up in memory until the request is
   * dequeued.
   */
  private record Waiting(
      ConnectionInfo from, ChannelId channel, Supplier<Optional<RangeReader.Request>> request) {

    PkiId peer() {
      return from.peer().pkiId();
    }
  }

  /**
   * The offload lane for a peer's range requests. Using a separate lane keeps these requests from
   * delaying the peer's heartbeats.
   */
  private record RangeFor(PkiId peer, ChannelId channel) implements Offload.BlockingLane {}

  private record Read(RangeReader.Request request, long startedNanos) {
    boolean isStalled(Now now) {
      return now.hasPassed(UNTIL_STALLED, startedNanos);
    }
  }

  /**
   * Creates a responder with no pending requests.
   *
   * @param crypto evaluates Readers policies, and hashes blocks
   * @param ledgers the ledger for each channel, or an empty ledger if the application has none
   * @param unsentBytes the number of bytes queued for slow peers
   * @param offload the offload that reads the blocks and passes the results to {@link #complete}
   * @param maxMessageBytes the size of the largest message that the transport can send
   */
  public StateTransferResponder(
      NodeServices<?> services,
      MessageCryptoService crypto,
      Function<ChannelId, BlockReader> ledgers,
      LongSupplier unsentBytes,
      Offload<Completed> offload,
      int maxMessageBytes) {
    this.reader = new RangeReader(crypto, services.codec(), ledgers, maxMessageBytes);
    this.messenger = services.messenger();
    this.unsentBytes = unsentBytes;
    this.offload = offload;
    this.rejections = services.rejections();
  }

  /**
   * Answers a request immediately or queues it.
   *
   * @param request supplies the request when it is dequeued, or empty if no response is needed
   */
  void answer(
      ConnectionInfo from,
      ChannelId channel,
      Now now,
      Supplier<Optional<RangeReader.Request>> request) {
    PkiId peer = from.peer().pkiId();
    // Requests that waited for a stalled ledger would fill the queue.
    if (mayWait(peer) && (hasReaderFor(peer, channel, now) || !isStalled(channel, now))) {
      waiting.add(new Waiting(from, channel, request));
      startReads(now);
    } else {
      rejections.add(Rejection.OVERLOADED, peer, "too many requests for blocks");
    }
  }

  /**
   * Returns whether the block is the first one in a response that is being prepared for the peer.
   */
  boolean isReading(PkiId peer, BlockId block) {
    return Optional.ofNullable(reading.get(new RangeFor(peer, block.channel())))
        .flatMap(read -> read.request().first())
        .equals(Optional.of(block));
  }

  boolean hasReaderFor(PkiId peer, ChannelId channel, Now now) {
    List<PkiId> served =
        reading.entrySet().stream()
            .filter(
                read -> read.getKey().channel().equals(channel) || !read.getValue().isStalled(now))
            .map(read -> read.getKey().peer())
            .toList();
    return served.size() < MAX_READS
        && !served.contains(peer)
        && reading.size() < MAX_READS_WITH_STALLED;
  }

  private boolean isStalled(ChannelId channel, Now now) {
    return reading.values().stream()
        .anyMatch(read -> read.request().channel().equals(channel) && read.isStalled(now));
  }

  private boolean mayWait(PkiId peer) {
    return waiting.size() < MAX_WAITING
        && waiting.stream().filter(other -> other.peer().equals(peer)).count()
            < MAX_WAITING_PER_PEER;
  }

  /** Starts the reads that are possible now. Call this when a link becomes writable or closes. */
  public void startReads(Now now) {
    unsent.entrySet().removeIf(each -> !messenger.isSending(each.getKey().peer(), each.getValue()));
    Iterator<Waiting> next = waiting.iterator();
    while (next.hasNext()) {
      Waiting candidate = next.next();
      if (hasReaderFor(candidate.peer(), candidate.channel(), now)
          && !unsent.containsKey(new Route(candidate.from()))) {
        next.remove();
        candidate.request().get().ifPresent(request -> start(request, now));
      }
    }
  }

  private void start(RangeReader.Request request, Now now) {
    PkiId peer = request.from().peer().pkiId();
    RangeFor lane = new RangeFor(peer, request.channel());
    reading.put(lane, new Read(request, now.elapsedNanos()));
    boolean isCrowded = unsentBytes.getAsLong() > MAX_UNSENT_BYTES;
    offload.submit(lane, () -> read(peer, isCrowded ? request.forOneBlock() : request));
  }

  private Completed read(PkiId peer, RangeReader.Request request) {
    try {
      return reader
          .read(request)
          .<Completed>map(response -> new Completed.Answered(peer, response))
          .orElseGet(() -> new Completed.NotReader(peer, request.channel()));
    } catch (AdapterException failure) {
      return new Completed.Unchecked(peer, request.channel(), failure.getMessage());
    }
  }

  /** Sends the result of a read, and starts reading the blocks for the next request. */
  public void complete(Completed completed, Now now) {
    Read read = reading.remove(new RangeFor(completed.requester(), completed.channel()));
    if (read == null) {
      throw new IllegalStateException("no read is in progress for " + completed.requester());
    }
    switch (completed) {
      case Completed.Answered(var _, SignedMessage response) -> send(read.request(), response, now);
      case Completed.NotReader(PkiId peer, ChannelId channel) ->
          rejections.add(Rejection.READERS_RULE_NOT_MET, peer, channel + ": a block range request");
      case Completed.Unchecked failed ->
          rejections.add(Rejection.CRYPTO_ADAPTER_FAILED, failed.requester(), failed.detail());
    }
    startReads(now);
  }

  /** Ends a read like {@link #complete}, but leaves the response to the caller. */
  public void discard(Completed completed, Now now) {
    reading.remove(new RangeFor(completed.requester(), completed.channel()));
    startReads(now);
  }

  private void send(RangeReader.Request request, SignedMessage response, Now now) {
    messenger.respond(request.from(), response, now);
    request.first().ifPresent(first -> unsent.put(new Route(request.from()), first));
  }

  /** Returns the requests that wait for a ledger to grow. */
  public DigestRequests digests() {
    return digests;
  }

  /** Returns the number of queued requests and the queue's limit. */
  public ResourceUsage usage() {
    return new ResourceUsage("queued block range requests", waiting.size(), MAX_WAITING);
  }
}
