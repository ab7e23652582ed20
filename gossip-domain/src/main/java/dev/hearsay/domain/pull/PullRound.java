// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.pull;

import dev.hearsay.domain.connection.PeerAddress;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The state of one pull round: which peers were asked, which peers have each item (its
 * <em>owners</em>), and which items are still missing (dissemination §6.1).
 *
 * <pre>
 *   MISSING → REQUESTED → ARRIVED → removed (accepted)
 *      ↑__________|__________|
 *        (not delivered, or rejected: try another owner, if any)
 * </pre>
 */
final class PullRound {

  /** A peer that was asked in this round, with its nonce. */
  static final class Asked {
    private final PeerAddress address;
    private final long nonce;

    /** The items that were requested from this peer. */
    private final Set<Bytes> requested = new LinkedHashSet<>();

    private boolean answered;
    private boolean busy;
    private int requests;
    private long askedNanos;

    Asked(PeerAddress address, long nonce) {
      this.address = address;
      this.nonce = nonce;
    }

    PeerAddress address() {
      return address;
    }

    long nonce() {
      return nonce;
    }

    boolean hasAnswered() {
      return answered;
    }

    void markAnswered() {
      answered = true;
    }

    int requestedCount() {
      return requested.size();
    }

    boolean wasRequested(Bytes digest) {
      return requested.contains(digest);
    }

    private void takeRequest(Now now) {
      busy = true;
      requests++;
      askedNanos = now.elapsedNanos();
    }

    /** Returns whether the latest request was sent at least {@code age} ago. */
    boolean wasAskedBefore(Duration age, Now now) {
      return now.hasPassed(age, askedNanos);
    }

    /**
     * Returns whether the peer can take another request. Only one request per peer may be
     * outstanding, so that this node can tell which requested items are missing from the peer's
     * update.
     */
    private boolean mayBeAsked(int maxRequests) {
      return !busy && requests < maxRequests;
    }
  }

  private static final class Wanted {
    private final List<Asked> untried = new ArrayList<>();
    private @Nullable Asked requestedFrom;
    private boolean arrived;

    boolean isMissing() {
      return requestedFrom == null && !arrived;
    }

    void makeMissing() {
      requestedFrom = null;
      arrived = false;
    }
  }

  private final long number;
  private final long startedNanos;
  private final LinkedHashMap<Long, Asked> byNonce = new LinkedHashMap<>();
  private final LinkedHashMap<Bytes, Wanted> wanted = new LinkedHashMap<>();

  /** The missing items that have at least one untried owner. */
  private final SequencedSet<Bytes> assignable = new LinkedHashSet<>();

  private int inFlight;

  /** The number of in-flight items that have arrived and are being verified. */
  private int verifying;

  private boolean fetching;

  /** Whether an item or an owner has become available since items were last assigned to owners. */
  private boolean mayAssign;

  PullRound(long number, long startedNanos) {
    this.number = number;
    this.startedNanos = startedNanos;
  }

  long number() {
    return number;
  }

  long startedNanos() {
    return startedNanos;
  }

  boolean isFetching() {
    return fetching;
  }

  void beginFetching() {
    fetching = true;
  }

  void ask(Asked asked) {
    byNonce.put(asked.nonce(), asked);
  }

  /** Returns the peers that were asked, in the order in which they were chosen. */
  List<Asked> asked() {
    return List.copyOf(byNonce.values());
  }

  boolean knowsNonce(long nonce) {
    return byNonce.containsKey(nonce);
  }

  /** Returns the entry for {@code peer} if it was asked with {@code nonce}. */
  Optional<Asked> asked(long nonce, PkiId peer) {
    return Optional.ofNullable(byNonce.get(nonce))
        .filter(asked -> asked.address().peer().equals(peer));
  }

  boolean allAnswered() {
    return byNonce.values().stream().allMatch(Asked::hasAnswered);
  }

  boolean wantsNothing() {
    return wanted.isEmpty();
  }

  /** Returns whether no item is currently requested or being verified. */
  boolean hasNothingInFlight() {
    return inFlight == 0;
  }

  boolean wants(Bytes digest) {
    return wanted.containsKey(digest);
  }

  /** Records that {@code owner} has a wanted item. The message with the name is not retained. */
  void offer(Bytes name, Asked owner) {
    Bytes digest = name.compact();
    Wanted item = wanted.computeIfAbsent(digest, d -> new Wanted());
    if (!item.untried.contains(owner)) {
      item.untried.add(owner);
      review(digest, item);
    }
  }

  private void review(Bytes digest, Wanted item) {
    if (item.isMissing() && !item.untried.isEmpty()) {
      assignable.add(digest);
      mayAssign = true;
    } else {
      assignable.remove(digest);
    }
  }

  /**
   * Assigns missing items to owners, in the order in which the items were offered. An item is
   * assigned only to an owner that has not been asked for it and has no outstanding request. Each
   * owner is given only a share of the items, so that an unresponsive owner does not delay
   * everything. Nothing is assigned while many items are being verified.
   *
   * @param quota the limits on how much may be requested
   * @param pick a function that selects an index into a list of owners
   */
  Map<Asked, List<Bytes>> assignMissing(Quota quota, ToIntFunction<List<Asked>> pick, Now now) {
    Map<Asked, List<Bytes>> requests = new LinkedHashMap<>();
    if (!mayAssign || verifying > quota.inFlight() / 2) {
      return requests;
    }
    mayAssign = false;
    Map<Asked, Integer> room = roomAtOwners(quota);
    Iterator<Bytes> missing = assignable.iterator();
    while (!room.isEmpty() && missing.hasNext()) {
      Bytes digest = missing.next();
      Wanted item = Objects.requireNonNull(wanted.get(digest));
      List<Asked> free = item.untried.stream().filter(room::containsKey).toList();
      if (!free.isEmpty()) {
        Asked owner = free.get(pick.applyAsInt(free));
        assign(digest, item, owner);
        missing.remove();
        room.computeIfPresent(owner, (o, left) -> left > 1 ? left - 1 : null);
        requests.computeIfAbsent(owner, o -> new ArrayList<>()).add(digest);
      }
    }
    requests.keySet().forEach(owner -> owner.takeRequest(now));
    return requests;
  }

  private Map<Asked, Integer> roomAtOwners(Quota quota) {
    int share = Math.max(1, quota.inFlight() / Math.max(1, byNonce.size()));
    Map<Asked, Integer> room = new LinkedHashMap<>();
    for (Asked asked : byNonce.values()) {
      if (asked.mayBeAsked(quota.requests())) {
        room.put(asked, share);
      }
    }
    return room;
  }

  /**
   * Limits on how much may be requested, so that items do not arrive faster than they can be
   * verified.
   *
   * @param inFlight the maximum number of items in flight; more are requested only while the number
   *     of items being verified is at most half of this maximum
   * @param requests the number of requests that one peer answers per round
   */
  record Quota(int inFlight, int requests) {}

  private void assign(Bytes digest, Wanted item, Asked owner) {
    item.untried.remove(owner);
    item.requestedFrom = owner;
    owner.requested.add(digest);
    inFlight++;
  }

  void arrived(Bytes digest) {
    Wanted item = wanted.get(digest);
    if (item != null) {
      inFlight += item.isMissing() ? 1 : 0;
      verifying += item.arrived ? 0 : 1;
      item.arrived = true;
      assignable.remove(digest);
    }
  }

  void accepted(Bytes digest) {
    Wanted item = wanted.remove(digest);
    assignable.remove(digest);
    inFlight -= item == null || item.isMissing() ? 0 : 1;
    verifying -= item != null && item.arrived ? 1 : 0;
  }

  void rejected(Bytes digest) {
    Wanted item = wanted.get(digest);
    if (item != null) {
      makeMissing(digest, item);
    }
  }

  /**
   * Records that an update from {@code owner} was handled. Requested items that the update omitted
   * are marked as missing again.
   *
   * @param wasUseful whether the update contained any requested items. If so, the omitted items are
   *     assumed not to have fit in the update, and may be requested from the same owner again
   */
  void answered(Asked owner, boolean wasUseful) {
    owner.busy = false;
    mayAssign = true;
    for (Bytes digest : owner.requested) {
      Wanted item = wanted.get(digest);
      if (item != null && !item.arrived && item.requestedFrom == owner) {
        if (wasUseful) {
          item.untried.add(owner);
        }
        makeMissing(digest, item);
      }
    }
    owner.requested.clear();
  }

  /**
   * Marks items as missing again if they were requested from an unresponsive owner and another
   * owner can be asked for them.
   */
  void reassignFromSilentOwners(BiPredicate<Asked, Bytes> silent) {
    wanted.forEach((digest, item) -> {
      Asked owner = item.requestedFrom;
      if (owner != null && !item.arrived && !item.untried.isEmpty() && silent.test(owner, digest)) {
        makeMissing(digest, item);
      }
    });
  }

  /** Expects nothing more from a peer, and returns whether it was asked in this round. */
  boolean giveUpOn(PkiId peer) {
    Optional<Asked> found =
        byNonce.values().stream().filter(asked -> asked.address.peer().equals(peer)).findFirst();
    found.ifPresent(owner -> {
      owner.markAnswered();
      wanted.values().forEach(item -> item.untried.remove(owner));
      answered(owner, /* wasUseful= */ false);
    });
    return found.isPresent();
  }

  private void makeMissing(Bytes digest, Wanted item) {
    inFlight -= item.isMissing() ? 0 : 1;
    verifying -= item.arrived ? 1 : 0;
    item.makeMissing();
    review(digest, item);
  }
}
