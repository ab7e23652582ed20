// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.connection.Messenger;
import dev.hearsay.domain.connection.NodeServices;
import dev.hearsay.domain.connection.Rejections;
import dev.hearsay.domain.event.ResourceUsage;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.ConnectionInfo;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.port.BlockReader;
import dev.hearsay.domain.port.ChannelAuthorizer;
import dev.hearsay.domain.port.Offload;
import dev.hearsay.domain.time.Now;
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
 * Answers requests for ranges of blocks, for all channels of a node.
 *
 * <p>Each request of a reader of the channel gets a response, without blocks if there are none: a
 * peer that hears nothing waits for three seconds. The request of anybody else is rejected without
 * a response, as in Fabric. A request whose first block is still being sent to the peer gets no
 * response either, because an empty one would say that this node lacks the block.
 *
 * <p>A {@link RangeReader} reads the blocks outside of the node loop, for a few requests at a time
 * and for one of each peer. The others wait. If too many do, the response has no blocks. While much
 * is unsent because peers read slowly, a response has a single block.
 *
 * <p>Owned by the node loop.
 */
@InternalApi
public final class StateTransferResponder {

  static final int MAX_READS = 2;
  static final int MAX_WAITING = 1_000;
  static final long MAX_UNSENT_BYTES = 64L * 1024 * 1024;
  static final int MAX_WAITING_OF_ONE_PEER = 50;

  private final RangeReader reader;
  private final Messenger messenger;
  private final LongSupplier unsentBytes;
  private final Offload<Completed> offload;
  private final Rejections rejections;
  private final Map<PkiId, ConnectionInfo> reading = new HashMap<>();
  private final Queue<Waiting> waiting = new ArrayDeque<>();

  /** The result of one job of the offload, for {@link #complete}. */
  public sealed interface Completed {

    /** The peer that sent the request. */
    PkiId requester();

    /** The request is answered. */
    record Answered(PkiId requester, SignedMessage response) implements Completed {}

    /** The peer does not satisfy the readers policy of the channel. */
    record NotReader(PkiId requester, ChannelId channel) implements Completed {}
  }

  /** A request that waits; its blocks in memory are looked up when it is its turn. */
  private record Waiting(ConnectionInfo from, Supplier<Optional<RangeReader.Request>> request) {

    PkiId peer() {
      return from.peer().pkiId();
    }
  }

  /** Ranges have lanes of their own, so that the heartbeats of a peer do not wait behind them. */
  private record RangeFor(PkiId peer) {}

  /**
   * A responder without requests.
   *
   * @param crypto evaluates the readers policies
   * @param ledgers the ledger of each channel; one without blocks if the embedder has none
   * @param unsentBytes how much waits for peers that read slowly
   * @param offload reads the blocks; results return to {@link #complete}
   * @param maxMessageBytes the size of the largest message that the transport can send
   */
  public StateTransferResponder(
      NodeServices<?> services,
      ChannelAuthorizer crypto,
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
   * Answers a request, now or later.
   *
   * @param request looked up when it is its turn; empty if it needs no response
   */
  void answer(ConnectionInfo from, Supplier<Optional<RangeReader.Request>> request, Now now) {
    PkiId peer = from.peer().pkiId();
    if (mayWait(peer)) {
      waiting.add(new Waiting(from, request));
      startReads();
    } else {
      rejections.add(Rejection.OVERLOADED, peer, "too many requests for blocks");
      request.get().ifPresent(refused -> messenger.respond(from, refused.response(List.of()), now));
    }
  }

  private boolean mayWait(PkiId peer) {
    return waiting.size() < MAX_WAITING
        && waiting.stream().filter(other -> other.peer().equals(peer)).count()
            < MAX_WAITING_OF_ONE_PEER;
  }

  private void startReads() {
    Iterator<Waiting> next = waiting.iterator();
    while (reading.size() < MAX_READS && next.hasNext()) {
      Waiting candidate = next.next();
      if (!reading.containsKey(candidate.peer())) {
        next.remove();
        candidate.request().get().ifPresent(this::start);
      }
    }
  }

  private void start(RangeReader.Request request) {
    PkiId peer = request.from().peer().pkiId();
    reading.put(peer, request.from());
    boolean isCrowded = unsentBytes.getAsLong() > MAX_UNSENT_BYTES;
    offload.submit(
        new RangeFor(peer),
        () ->
            reader
                .read(isCrowded ? request.forOneBlock() : request)
                .<Completed>map(response -> new Completed.Answered(peer, response))
                .orElseGet(() -> new Completed.NotReader(peer, request.channel())));
  }

  /** Sends what was read, and starts to read for the next request. */
  public void complete(Completed completed, Now now) {
    ConnectionInfo from = reading.remove(completed.requester());
    if (from == null) {
      throw new IllegalStateException("no request is read for " + completed.requester());
    }
    switch (completed) {
      case Completed.Answered(var ignored, SignedMessage response) ->
          messenger.respond(from, response, now);
      case Completed.NotReader(PkiId peer, ChannelId channel) ->
          rejections.add(
              Rejection.READERS_RULE_NOT_MET, peer, channel + ": asks for a range of blocks");
    }
    startReads();
  }

  /** The number of waiting requests, and its limit. */
  public ResourceUsage fill() {
    return new ResourceUsage(
        "requests for ranges of blocks that wait", waiting.size(), MAX_WAITING);
  }
}
