// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block.transfer;

import static dev.hearsay.domain.id.BlockNumbers.isBelow;
import static dev.hearsay.domain.id.BlockNumbers.lower;

import dev.hearsay.domain.block.BlockRange;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.limit.BoundedCollections;
import dev.hearsay.domain.message.Content.RemoteStateRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * The outstanding range requests. There is at most one per peer, and their ranges overlap only if a
 * response is {@linkplain TransferPeers#second late}. Requests that timed out recently are
 * remembered, so that late responses are still accepted.
 */
final class RangeRequests {

  private static final int MAX_EXPIRED = 256;

  /** A request that was sent. */
  record Request(long nonce, PkiId peer, RemoteStateRequest range) {

    /** Returns whether the request includes the block. */
    boolean covers(long number) {
      return !isBelow(number, range.first()) && !isBelow(range.last(), number);
    }
  }

  private final List<Request> requests = new ArrayList<>();
  private final Map<Long, Request> expired = BoundedCollections.map(MAX_EXPIRED);

  void add(Request request) {
    requests.add(request);
  }

  int size() {
    return requests.size();
  }

  boolean isEmpty() {
    return requests.isEmpty();
  }

  /** Returns the outstanding request to the peer, if any. */
  Optional<Request> sentTo(PkiId peer) {
    return requests.stream().filter(request -> request.peer().equals(peer)).findFirst();
  }

  /** Returns the outstanding request with the given nonce, if any. */
  Optional<Request> find(long nonce) {
    return requests.stream().filter(request -> request.nonce() == nonce).findFirst();
  }

  /** Returns the outstanding request that includes the block, if any. */
  Optional<Request> covering(long number) {
    for (Request request : requests) {
      if (request.covers(number)) {
        return Optional.of(request);
      }
    }
    return Optional.empty();
  }

  /** Returns whether a request with the given nonce is outstanding or has timed out recently. */
  boolean contains(long nonce) {
    return find(nonce).isPresent() || expired.containsKey(nonce);
  }

  /** Returns whether another outstanding request includes the given request's first block. */
  boolean overlap(Request one) {
    return requests.stream().filter(request -> request.covers(one.range().first())).count() > 1;
  }

  /** Marks a request as timed out. */
  void expire(Request request) {
    requests.remove(request);
    expired.put(request.nonce(), request);
  }

  /** Removes and returns the request that a response belongs to, even if it has timed out. */
  Optional<Request> answer(long nonce, PkiId from) {
    Optional<Request> found =
        find(nonce)
            .or(() -> Optional.ofNullable(expired.get(nonce)))
            .filter(request -> request.peer().equals(from));
    found.ifPresent(request -> {
      requests.remove(request);
      expired.remove(nonce);
    });
    return found;
  }

  /**
   * Returns the lowest missing range that has not been requested.
   *
   * @param missingFrom a function that returns the lowest missing range at or above a number
   */
  Optional<BlockRange> lowestFree(LongFunction<Optional<BlockRange>> missingFrom) {
    Optional<BlockRange> missing = missingFrom.apply(0);
    while (missing.isPresent()) {
      long begin = missing.get().from();
      Optional<Request> covering = covering(begin);
      if (covering.isEmpty()) {
        return Optional.of(new BlockRange(begin, endOfFree(missing.get())));
      }
      missing = missingFrom.apply(covering.get().range().last() + 1);
    }
    return Optional.empty();
  }

  private long endOfFree(BlockRange missing) {
    long end = missing.to();
    for (Request request : requests) {
      long first = request.range().first();
      end = isBelow(missing.from(), first) ? lower(end, first) : end;
    }
    return end;
  }
}
