// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block;

import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.limit.BoundedCollections;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The blocks that this node has requested, by any of the three ways of fetching.
 *
 * <ul>
 *   <li>A requested block is accepted from the peer that was asked, however late it arrives.
 *   <li>It is not requested again while the response may still be in transit. That timeout follows
 *       the expected size of the response and the speed of earlier responses, and is zero for a
 *       small response.
 *   <li>The first large block is a surprise, so its timeouts are too short. Therefore the timeout
 *       backs off when many peers in a row leave a request for a block unanswered.
 * </ul>
 */
final class BlockRequests {

  private static final int REMEMBERED = 4_096;
  private static final int PEERS_BEFORE_BACKOFF = 6;
  private static final int MAX_DOUBLINGS = 4;

  /** A peer that has not answered is asked for the same block after this many timeouts. */
  private static final int TIMEOUTS_BEFORE_REPEAT = 4;

  private record Question(PkiId peer, long number) {}

  /** One message that requested blocks. */
  private static final class Request {
    private final int blocks;
    private final long sentNanos;

    /** How many peers in a row were asked for one of its blocks, including this peer. */
    private int peersAsked = 1;

    /** Whether the peer was asked before, so that its response may be to the earlier request. */
    private boolean isRepeated;

    private boolean isAnswered;

    Request(int blocks, long sentNanos) {
      this.blocks = blocks;
      this.sentNanos = sentNanos;
    }
  }

  private final LookAhead lookAhead;
  private final TransferTimeEstimate responseTime = new TransferTimeEstimate();
  private final Map<Question, Request> questions = BoundedCollections.map(REMEMBERED);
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
      Request samePeer = questions.remove(new Question(peer, number));
      Request anyPeer = latest.remove(number);
      request.isRepeated |= samePeer != null && !samePeer.isAnswered;
      if (anyPeer != null && !anyPeer.isAnswered) {
        int peers = anyPeer.peersAsked + (samePeer == null ? 1 : 0);
        request.peersAsked = Math.max(request.peersAsked, peers);
      }
      questions.put(new Question(peer, number), request);
      latest.put(number, request);
    }
  }

  /**
   * Records a response. Requested blocks that it lacks may be requested again.
   *
   * @param number any block of the request
   * @param bytes the size of the whole response
   */
  void answered(PkiId peer, long number, long bytes, Now now) {
    Request request = questions.get(new Question(peer, number));
    if (request != null && !request.isAnswered) {
      request.isAnswered = true;
      if (!request.isRepeated) {
        responseTime.learn(bytes, now.since(request.sentNanos));
      }
    }
  }

  /** A peer has answered its last request without any block. */
  void declined(PkiId peer) {
    Request request = latestToPeer.remove(peer);
    if (request != null) {
      request.isAnswered = true;
    }
  }

  /** Whether a block was requested from a peer, and that peer has not returned it yet. */
  boolean wasSent(PkiId peer, long number) {
    return questions.containsKey(new Question(peer, number));
  }

  /** A peer has returned a block. Another copy would be unsolicited. */
  void received(PkiId peer, long number) {
    questions.remove(new Question(peer, number));
  }

  /** How much longer the last request for a block may take; zero or less if it is over. */
  Duration timeLeft(long number, Now now) {
    Request request = latest.get(number);
    return request == null || request.isAnswered
        ? Duration.ZERO
        : timeoutOf(request).plus(backoffOf(request)).minus(now.since(request.sentNanos));
  }

  /** Whether a peer has recently failed to answer a request for a block. */
  boolean hasFailed(PkiId peer, long number, Now now) {
    Request request = questions.get(new Question(peer, number));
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
