// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block.missing;

import dev.hearsay.domain.block.state.LookAhead;
import dev.hearsay.domain.connection.Messenger;
import dev.hearsay.domain.connection.Transfer;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.limit.BoundedCollections;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Tracks the blocks that this node has requested by lazy push, pull or state transfer.
 *
 * <ul>
 *   <li>A requested block is accepted from the peer that was asked, no matter how late it arrives.
 *   <li>A block is not requested again while the response may still be in transit. The timeout is
 *       based on the expected size of the response and the speed of earlier responses. It is zero
 *       for small responses.
 *   <li>A request does not time out while the peer is sending a large message that may be the
 *       response.
 *   <li>The size of the first large block cannot be predicted, so requests for that block time out
 *       too early if the transport does not report progress. To compensate, the timeout increases
 *       when many peers may be sending the same block. Requests that are {@linkplain #heardFrom
 *       known to be lost} do not count.
 * </ul>
 *
 * <p>Without progress reports, the backoff starts once six peers in a row have failed to deliver a
 * block, and doubles from 1 s to 16 s. Requests to a peer end immediately when its last link closes
 * or the node gives up dialing it, but not when one of two duplicate links closes.
 */
public final class BlockRequests {

  private static final int REMEMBERED = 4_096;
  private static final int REMEMBERED_PER_PEER = 8;
  private static final int PEERS_BEFORE_BACKOFF = 6;
  private static final Duration FIRST_BACKOFF = Duration.ofSeconds(1);
  private static final int MAX_DOUBLINGS = 4;

  /** The number of timeouts to wait before asking an unresponsive peer for the same block again. */
  private static final int TIMEOUTS_BEFORE_REPEAT = 4;

  /** How often to check whether a response is still arriving. */
  private static final Duration RECHECK = Duration.ofMillis(250);

  private record PeerBlock(PkiId peer, long number) {}

  /** A single request message, which may ask for several blocks. */
  private static final class Request {
    private final long expectedBytes;
    private final boolean isPull;
    private final long sentNanos;

    /**
     * Whether the peer was asked before, in which case its response may be to the earlier request.
     * Such a response would make the link look faster than it is, so its time is not learned. See
     * {@code SlowTransfersTest}.
     */
    private boolean isRepeated;

    private boolean isAnswered;
    private boolean isLost;

    Request(long expectedBytes, boolean isPull, long sentNanos) {
      this.isPull = isPull;
      this.expectedBytes = expectedBytes;
      this.sentNanos = sentNanos;
    }
  }

  private final LookAhead lookAhead;
  private final Messenger messenger;
  private final TransferTimeEstimate responseTime = new TransferTimeEstimate();
  private final Map<PeerBlock, Request> byPeerAndBlock = BoundedCollections.map(REMEMBERED);
  private final Map<Long, Request> latest = BoundedCollections.map(REMEMBERED);
  private final Map<PkiId, Set<Request>> recentByPeer = BoundedCollections.map(REMEMBERED);

  public BlockRequests(LookAhead lookAhead, Messenger messenger) {
    this.messenger = messenger;
    this.lookAhead = lookAhead;
  }

  /**
   * Records a request.
   *
   * @param isPull whether the response is an update rather than a range
   */
  public void sent(PkiId peer, List<Long> numbers, boolean isPull, Now now) {
    long expectedBytes = (long) lookAhead.blocksUpTo(numbers.size()) * lookAhead.blockBytes();
    Request request = new Request(expectedBytes, isPull, now.elapsedNanos());
    recentByPeer
        .computeIfAbsent(peer, first -> BoundedCollections.set(REMEMBERED_PER_PEER))
        .add(request);
    for (long number : numbers) {
      Request samePeer = byPeerAndBlock.remove(new PeerBlock(peer, number));
      latest.remove(number);
      request.isRepeated |= samePeer != null && !samePeer.isAnswered;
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
  public void answered(PkiId peer, long number, long bytes, Now now) {
    Request request = byPeerAndBlock.get(new PeerBlock(peer, number));
    if (request != null && !request.isAnswered) {
      request.isAnswered = true;
      if (!request.isRepeated) {
        responseTime.learn(bytes, now.since(request.sentNanos));
      }
    }
  }

  /**
   * Records that a peer sent an empty update. It ends all pulls from the peer, because it does not
   * specify which request it answers. Otherwise, the node would keep waiting for blocks that the
   * peer does not have. See {@code SlowTransfersTest}.
   */
  public void declined(PkiId peer) {
    for (Request request : recentByPeer.getOrDefault(peer, Collections.emptySet())) {
      request.isAnswered |= request.isPull;
    }
  }

  /**
   * Records a message from a peer. A large response would have held it up, so any old request that
   * the peer has not answered is lost. Otherwise, lost requests would count as transfers in
   * progress, and start the backoff. See {@code SlowTransfersTest}.
   */
  public void heardFrom(PkiId peer, Now now) {
    for (Request request : recentByPeer.getOrDefault(peer, Collections.emptySet())) {
      request.isLost = !request.isAnswered && now.hasPassed(FIRST_BACKOFF, request.sentNanos);
    }
  }

  /** Ends the recent requests to a peer, and returns whether any of them was outstanding. */
  public boolean disconnected(PkiId peer) {
    boolean wasWaiting = false;
    for (Request request : recentByPeer.getOrDefault(peer, Collections.emptySet())) {
      wasWaiting |= !request.isAnswered;
      request.isAnswered = true;
    }
    return wasWaiting;
  }

  /**
   * Returns whether the block was requested from the peer and has not been received from it yet.
   */
  public boolean wasSent(PkiId peer, long number) {
    return byPeerAndBlock.containsKey(new PeerBlock(peer, number));
  }

  /** Returns whether the peer has yet to answer a request for the block. */
  public boolean isUnanswered(PkiId peer, long number) {
    Request request = byPeerAndBlock.get(new PeerBlock(peer, number));
    return request != null && !request.isAnswered;
  }

  /** Records that a peer returned a block. Any further copy from that peer is unsolicited. */
  public void received(PkiId peer, long number) {
    byPeerAndBlock.remove(new PeerBlock(peer, number));
  }

  /**
   * Returns how much longer the block is certain to count as requested, or zero or less if no
   * request is outstanding.
   */
  public Duration timeLeft(long number, Now now) {
    if (isArriving(number, now)) {
      return RECHECK;
    }
    Request request = latest.get(number);
    return request == null || request.isAnswered
        ? Duration.ZERO
        : timeoutOf(request).plus(backoffOf(number)).minus(now.since(request.sentNanos));
  }

  /**
   * Returns whether a peer that was asked for the block may be sending the response. Asking another
   * peer meanwhile would download a large block twice. See {@code
   * RecoveryScenario.BEHIND_ON_LARGE_BLOCKS}.
   */
  public boolean isArriving(long number, Now now) {
    for (Transfer transfer : messenger.transfers()) {
      Request request = byPeerAndBlock.get(new PeerBlock(transfer.peer(), number));
      if (request != null && mayAnswer(transfer, request, now)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns whether a transfer may be the response to any request. Without this check, the node
   * would take such a response for a push, and stop fetching until it has ended. See {@code
   * RecoveryScenario.BEHIND_DURING_LARGE_PUSHES}.
   */
  boolean mayBeResponse(Transfer transfer, Now now) {
    return recentByPeer.getOrDefault(transfer.peer(), Collections.emptySet()).stream()
        .anyMatch(request -> mayAnswer(transfer, request, now));
  }

  private static boolean mayAnswer(Transfer transfer, Request request, Now now) {
    return !request.isAnswered && transfer.progress().mayCarryResponse(request.sentNanos, now);
  }

  /**
   * Returns whether the peer recently failed to answer a request for the block. Without this check,
   * an unresponsive peer could be chosen again and again. See {@code SlowTransfersTest}.
   */
  public boolean hasFailed(PkiId peer, long number, Now now) {
    Request request = byPeerAndBlock.get(new PeerBlock(peer, number));
    return request != null
        && !request.isAnswered
        && !now.hasPassed(
            timeoutOf(request).multipliedBy(TIMEOUTS_BEFORE_REPEAT), request.sentNanos);
  }

  /**
   * Scales with the size of the response. If the transport reports no progress, a fixed timeout
   * would request large blocks again while they are arriving. See {@code
   * RecoveryScenario.RANGES_WITHOUT_PROGRESS}.
   */
  private Duration timeoutOf(Request request) {
    return responseTime.timeoutFor(request.expectedBytes);
  }

  /**
   * Returns the extra wait while many peers may be sending a block. A node that knows no block size
   * yet would otherwise ask every peer for a copy of the first large block. See {@code
   * RecoveryScenario.FIRST_BLOCK_WITHOUT_PROGRESS}.
   */
  private Duration backoffOf(long number) {
    long possibleSenders =
        recentByPeer.keySet().stream()
            .map(peer -> byPeerAndBlock.get(new PeerBlock(peer, number)))
            .filter(request -> request != null && !request.isAnswered && !request.isLost)
            .count();
    long excess = possibleSenders - PEERS_BEFORE_BACKOFF;
    return excess < 0
        ? Duration.ZERO
        : FIRST_BACKOFF.multipliedBy(1L << Math.min(excess, MAX_DOUBLINGS));
  }
}
