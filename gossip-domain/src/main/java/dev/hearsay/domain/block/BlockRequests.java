// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block;

import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.limit.BoundedCollections;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Tracks the blocks that this node has requested by lazy push, pull or state transfer.
 *
 * <ul>
 *   <li>A requested block is accepted from the peer that was asked, no matter how late it arrives.
 *   <li>A block is not requested again while the response may still be in transit. The timeout is
 *       based on the expected size of the response and the speed of earlier responses. It is zero
 *       for small responses.
 *   <li>The size of the first large block cannot be predicted, so requests for that block time out
 *       too early. To compensate, the timeout increases when many peers in a row fail to answer a
 *       request for the same block.
 * </ul>
 */
final class BlockRequests {

  private static final int REMEMBERED = 4_096;
  private static final int PEERS_BEFORE_BACKOFF = 6;
  private static final int MAX_DOUBLINGS = 4;

  /** The number of timeouts to wait before asking an unresponsive peer for the same block again. */
  private static final int TIMEOUTS_BEFORE_REPEAT = 4;

  private record PeerBlock(PkiId peer, long number) {}

  /** A single request message, which may ask for several blocks. */
  private static final class Request {
    private final int blocks;
    private final long sentNanos;

    /**
     * The number of peers, including this one, that have been asked for the same block one after
     * another.
     */
    private int peersAsked = 1;

    /**
     * Whether the peer was asked before, in which case its response may be to the earlier request.
     */
    private boolean isRepeated;

    private boolean isAnswered;

    Request(int blocks, long sentNanos) {
      this.blocks = blocks;
      this.sentNanos = sentNanos;
    }
  }

  private final LookAhead lookAhead;
  private final TransferTimeEstimate responseTime = new TransferTimeEstimate();
  private final Map<PeerBlock, Request> byPeerAndBlock = BoundedCollections.map(REMEMBERED);
  private final Map<Long, Request> latest = BoundedCollections.map(REMEMBERED);
  private final Map<PkiId, Request> latestToPeer = BoundedCollections.map(REMEMBERED);

  BlockRequests(LookAhead lookAhead) {
    this.lookAhead = lookAhead;
  }

  /** Records a request. */
  void sent(PkiId peer, List<Long> numbers, Now now) {
    Request request = new Request(numbers.size(), now.elapsedNanos());
    latestToPeer.put(peer, request);
    for (long number : numbers) {
      Request samePeer = byPeerAndBlock.remove(new PeerBlock(peer, number));
      Request anyPeer = latest.remove(number);
      request.isRepeated |= samePeer != null && !samePeer.isAnswered;
      if (anyPeer != null && !anyPeer.isAnswered) {
        int peers = anyPeer.peersAsked + (samePeer == null ? 1 : 0);
        request.peersAsked = Math.max(request.peersAsked, peers);
      }
      byPeerAndBlock.put(new PeerBlock(peer, number), request);
      latest.put(number, request);
    }
  }

  /**
   * Records a response. Any requested blocks that it omits may be requested again.
   *
   * @param number the number of any block in the request
   * @param bytes the size of the whole response
   */
  void answered(PkiId peer, long number, long bytes, Now now) {
    Request request = byPeerAndBlock.get(new PeerBlock(peer, number));
    if (request != null && !request.isAnswered) {
      request.isAnswered = true;
      if (!request.isRepeated) {
        responseTime.learn(bytes, now.since(request.sentNanos));
      }
    }
  }

  /** Records that a peer sent an empty response to the latest request. */
  void declined(PkiId peer) {
    Request request = latestToPeer.remove(peer);
    if (request != null) {
      request.isAnswered = true;
    }
  }

  /**
   * Returns whether the block was requested from the peer and has not been received from it yet.
   */
  boolean wasSent(PkiId peer, long number) {
    return byPeerAndBlock.containsKey(new PeerBlock(peer, number));
  }

  /** Records that a peer returned a block. Any further copy from that peer is unsolicited. */
  void received(PkiId peer, long number) {
    byPeerAndBlock.remove(new PeerBlock(peer, number));
  }

  /**
   * Returns the time until the latest request for the block times out, or zero or less if no
   * request is outstanding.
   */
  Duration timeLeft(long number, Now now) {
    Request request = latest.get(number);
    return request == null || request.isAnswered
        ? Duration.ZERO
        : timeoutOf(request).plus(backoffOf(request)).minus(now.since(request.sentNanos));
  }

  /** Returns whether the peer recently failed to answer a request for the block. */
  boolean hasFailed(PkiId peer, long number, Now now) {
    Request request = byPeerAndBlock.get(new PeerBlock(peer, number));
    return request != null
        && !request.isAnswered
        && !now.hasPassed(
            timeoutOf(request).multipliedBy(TIMEOUTS_BEFORE_REPEAT), request.sentNanos);
  }

  private Duration timeoutOf(Request request) {
    return responseTime.timeoutFor(
        (long) lookAhead.blocksUpTo(request.blocks) * lookAhead.blockBytes());
  }

  private static Duration backoffOf(Request request) {
    int excess = request.peersAsked - PEERS_BEFORE_BACKOFF;
    return excess < 0 ? Duration.ZERO : Duration.ofSeconds(1L << Math.min(excess, MAX_DOUBLINGS));
  }
}
