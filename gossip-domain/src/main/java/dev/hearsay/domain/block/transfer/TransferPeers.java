// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block.transfer;

import static dev.hearsay.domain.id.BlockNumbers.isBelow;
import static dev.hearsay.domain.id.BlockNumbers.lower;

import dev.hearsay.domain.block.BlockPeers;
import dev.hearsay.domain.block.BlockRange;
import dev.hearsay.domain.block.missing.LocalSource;
import dev.hearsay.domain.block.state.BlockGate;
import dev.hearsay.domain.connection.Reachable;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.limit.BoundedCollections;
import dev.hearsay.domain.message.Content.RemoteStateRequest;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Chooses the peer and the range for the next range request.
 *
 * <p>Any peer in the channel can be asked if it claims to have the block and has no outstanding
 * request. Peers with the fewest consecutive timeouts are preferred, then peers in the local
 * organization, then peers that have answered before. A peer whose ledger starts partway through
 * the chain is not used as long as another peer has all blocks.
 *
 * <p>If every peer responds that it does not have the lowest missing block, the peers' ledgers must
 * all start after that block. A binary search with single-block requests then finds the first block
 * that is available. The search assumes that every read succeeds and that no store has holes. Once
 * the search has nothing left to ask, the node therefore {@linkplain TransferPeer#toRepeat repeats}
 * requests that the peers have denied. No peer is asked for a block below {@link
 * BlockGate#firstUseful}, and the search tries that block first.
 */
public final class TransferPeers {

  private static final int MAX_SLOW = 1_000;

  private final BlockPeers peers;
  private final BlockGate gate;
  private final LocalSource source;
  private final Randomness randomness;
  private final Map<PkiId, TransferPeer> known = new LinkedHashMap<>();

  /** The peers that have been late with a response. */
  private final Set<PkiId> slow = BoundedCollections.set(MAX_SLOW);

  /**
   * The initial span for peers that have not been asked yet, taken from the most recent result.
   * Otherwise, discovering the same limit would cost several timeouts per peer. See {@code
   * RecoveryScenario.BEHIND_PEERS_WITH_SMALL_BATCHES}.
   */
  private long lastSpan = StateTransfer.MAX_SPAN;

  /** A request to send. */
  record Target(Reachable peer, RemoteStateRequest range) {}

  public TransferPeers(
      BlockPeers peers, BlockGate gate, LocalSource source, Randomness randomness) {
    this.peers = peers;
    this.gate = gate;
    this.source = source;
    this.randomness = randomness;
  }

  /**
   * Returns the next request for a missing range, or empty if no peer can be asked right now.
   *
   * @param limit the maximum number of blocks to request
   * @param required the lowest missing block that must not be skipped
   * @param inFlight the outstanding requests
   */
  Optional<Target> next(
      BlockRange missing, long limit, long required, RangeRequests inFlight, Now now) {
    List<Reachable> suitable =
        best(missing, peer -> mayHaveBelow(missing.from() + 1, peer, now), now);
    if (suitable.isEmpty() && inFlight.isEmpty()) {
      return search(missing, now).or(() -> repeat(missing, required, inFlight, now));
    }
    // Otherwise, peers that never respond would hide a peer that has recovered.
    if (!suitable.isEmpty() && of(suitable.getFirst()).timeouts() > 0) {
      Optional<Target> repeated = repeat(missing, required, inFlight, now);
      if (repeated.isPresent()) {
        return repeated;
      }
    }
    return anyOf(suitable, peer -> inFlight.sentTo(peer.pkiId()).isEmpty())
        .map(peer -> {
          long longest = gate.unverified().contains(peer.pkiId()) ? 0 : of(peer).span();
          long span = lower(longest, lower(limit, missing.to() - missing.from()) - 1);
          return new Target(peer, new RemoteStateRequest(missing.from(), missing.from() + span));
        });
  }

  /**
   * Randomly chooses a peer with no outstanding request, preferring peers that have answered
   * before. Each request to a peer that never responds costs a timeout. See {@code
   * RecoveryScenario.BEHIND_MANY_SILENT_PEERS}.
   */
  private Optional<Reachable> anyOf(List<Reachable> suitable, Predicate<Reachable> isFree) {
    return Stream.<Predicate<Reachable>>of(peer -> of(peer).hasAnswered(), peer -> true)
        .flatMap(preferred -> randomness.choose(suitable, 1, preferred.and(isFree)).stream())
        .findFirst();
  }

  /**
   * Records that a response is late, and returns a second request for its blocks if the response
   * comes from another organization. The local organization would otherwise wait for one peer's
   * slow uplink. A peer that has been late itself is never asked, so if all peers share a slow
   * link, second requests soon end. See {@code OtherOrganizationsTest}.
   */
  Optional<Target> second(RangeRequests.Request late, RangeRequests inFlight, Now now) {
    slow.add(late.peer());
    if (BlockPeers.idsOf(peers.ofOwnOrg()).contains(late.peer()) || inFlight.overlap(late)) {
      return Optional.empty();
    }
    BlockRange blocks = new BlockRange(late.range().first(), late.range().last() + 1);
    Predicate<Reachable> isCandidate =
        peer ->
            !slow.contains(peer.pkiId())
                && inFlight.sentTo(peer.pkiId()).isEmpty()
                && mayHaveBelow(blocks.from() + 1, peer, now);
    return anyOf(best(blocks, isCandidate, now), _ -> true)
        .map(peer -> new Target(peer, late.range()));
  }

  /** Forgets the peers that do not claim to have the given block, unless they are still paused. */
  void forgetAllWithout(long number, Now now) {
    Set<PkiId> ahead = BlockPeers.idsOf(above(number));
    known
        .entrySet()
        .removeIf(
            peer -> !ahead.contains(peer.getKey()) && peer.getValue().pauseLeft(now).isZero());
  }

  private Optional<Target> search(BlockRange gap, Now now) {
    long end = endOfSearch(gap, now);
    return anyOf(best(gap, peer -> mayHaveBelow(end, peer, now), now), peer -> true)
        .map(peer -> {
          long begin = of(peer).absentBelow(now);
          long middle = begin + Long.divideUnsigned(endOf(peer, end) - begin, 2);
          long useful = gate.firstUseful(begin, peer.pkiId());
          long number = useful == begin ? middle : useful;
          return new Target(peer, new RemoteStateRequest(number, number));
        });
  }

  /** Returns a repeated request to a peer that has denied the gap's first block, if one is due. */
  private Optional<Target> repeat(BlockRange gap, long required, RangeRequests inFlight, Now now) {
    Predicate<Reachable> isDue =
        peer ->
            isBelow(gate.firstUseful(gap.from(), peer.pkiId()), of(peer).absentBelow(now))
                && of(peer).untilRound(now).isZero()
                && inFlight.sentTo(peer.pkiId()).isEmpty();
    return anyOf(best(gap, isDue, now), peer -> true)
        .map(peer -> {
          long number = of(peer).toRepeat(gate.firstUseful(gap.from(), peer.pkiId()), required);
          return new Target(peer, new RemoteStateRequest(number, number));
        });
  }

  /**
   * Returns the number below which the search continues. If the search has found the first
   * available block, but that block could not be verified, the search requests the block again.
   */
  private long endOfSearch(BlockRange gap, Now now) {
    long found = lowestPresent(gap);
    boolean isUnverified = lowestOf(gap, TransferPeer::unverified) == found && found != gap.to();
    boolean isDone = above(gap.from()).stream().noneMatch(peer -> mayHaveBelow(found, peer, now));
    return isUnverified && isDone ? found + 1 : found;
  }

  /** Returns whether peers claim to have the block, but all of their copies are too large. */
  boolean haveOnlyOversized(long number) {
    if (gate.oversized().isEmpty()) {
      return false;
    }
    List<Reachable> owners = above(number);
    return !owners.isEmpty()
        && owners.stream().allMatch(peer -> gate.oversized().contains(peer.pkiId(), number));
  }

  /** Returns the peers that claim to have the block, with peers in the local organization first. */
  private List<Reachable> above(long number) {
    List<Reachable> all = new ArrayList<>(peers.ofOwnOrgAbove(number));
    all.addAll(peers.ofOtherOrgsAbove(number));
    return all;
  }

  /**
   * Returns the best candidates to ask for one of the gap's blocks. {@code StateTransferTest} and
   * {@code RecoveryScenario.BEHIND_PARTIAL_LEDGERS} need the preferences.
   */
  private List<Reachable> best(BlockRange gap, Predicate<Reachable> isCandidate, Now now) {
    Set<PkiId> own = BlockPeers.idsOf(peers.ofOwnOrgAbove(gap.from()));
    Comparator<Reachable> rank =
        Comparator.<Reachable>comparingInt(peer -> of(peer).timeouts())
            .thenComparing(peer -> !own.contains(peer.pkiId()))
            .thenComparing(peer -> of(peer).absentBelow(now) != 0);
    List<Reachable> ranked =
        above(gap.from()).stream()
            .filter(peer -> isCandidate.test(peer) && of(peer).pauseLeft(now).isZero())
            .filter(peer -> !gate.oversized().contains(peer.pkiId(), gap.from()))
            .filter(peer -> own.contains(peer.pkiId()) || !source.isLeftToFetcher(gap.from(), now))
            .filter(peer -> gate.unverified().mayAsk(peer.pkiId(), now))
            .sorted(rank)
            .toList();
    return ranked.stream().filter(peer -> rank.compare(peer, ranked.getFirst()) == 0).toList();
  }

  /**
   * Returns the lowest block number in the gap that a peer has returned, or the end of the gap if
   * no peer has returned any of its blocks. A block that could not be verified counts too.
   */
  public long lowestPresent(BlockRange gap) {
    return lower(lowestOf(gap, TransferPeer::present), lowestOf(gap, TransferPeer::unverified));
  }

  private long lowestOf(BlockRange gap, ToLongFunction<TransferPeer> numberOf) {
    long lowest = gap.to();
    for (Reachable peer : above(gap.from())) {
      long number = numberOf.applyAsLong(of(peer));
      long start = gate.firstUseful(gap.from(), peer.pkiId());
      lowest = isBelow(number, start) ? lowest : lower(lowest, number);
    }
    return lowest;
  }

  /** Returns whether a peer claims a block below {@code end} that it is not known to lack. */
  private boolean mayHaveBelow(long end, Reachable peer, Now now) {
    return isBelow(gate.firstUseful(of(peer).absentBelow(now), peer.pkiId()), endOf(peer, end));
  }

  /**
   * Returns whether every peer that claims to have the gap's first block has confirmed that it has
   * none of the gap's blocks below {@code end}.
   */
  public boolean allLackBelow(long end, BlockRange gap, Now now) {
    return above(gap.from()).stream()
        .allMatch(peer -> lacks(peer.pkiId(), endOf(peer, end) - 1, now));
  }

  /** Returns whether peers claim the block, and each has confirmed that it lacks the block. */
  public boolean isDenied(long number, Now now) {
    return !above(number).isEmpty()
        && above(number).stream().allMatch(peer -> of(peer).hasConfirmedLackOf(number, now));
  }

  /** Returns the peer's claimed ledger height, capped at {@code end}. */
  private long endOf(Reachable peer, long end) {
    return lower(end, peers.heightClaimedBy(peer.pkiId()));
  }

  /** Returns whether the peer has confirmed that it lacks the block, or its copy is useless. */
  public boolean lacks(PkiId peer, long number, Now now) {
    return gate.firstUseful(number, peer) != number
        || (known.containsKey(peer) && stored(peer).hasConfirmedLackOf(number, now));
  }

  /** Returns whether any peer has confirmed that it does not have the block. */
  public boolean isAnyLacking(long number, Now now) {
    return known.keySet().stream().anyMatch(peer -> lacks(peer, number, now));
  }

  /** Returns the time until a pause ends or a round is due, or empty if neither is pending. */
  Optional<Duration> shortestPause(Now now) {
    return known.values().stream()
        .flatMap(peer -> Stream.of(peer.pauseLeft(now), peer.untilRound(now)))
        .filter(Duration::isPositive)
        .min(Duration::compareTo);
  }

  /** Returns a peer's state. Nothing is stored for a peer until it has responded or timed out. */
  private TransferPeer of(Reachable peer) {
    TransferPeer asked = known.get(peer.pkiId());
    return asked == null ? unasked() : asked;
  }

  private TransferPeer unasked() {
    return new TransferPeer(lastSpan);
  }

  private TransferPeer stored(PkiId peer) {
    return known.computeIfAbsent(peer, unknown -> unasked());
  }

  // ---- responses

  /** Records that a peer returned at least the first block of a range. */
  void answered(PkiId peer, RemoteStateRequest range) {
    lastSpan = stored(peer).span();
    forgetUseless(peer);
    stored(peer).answered(range);
  }

  /** Records that a peer's response did not include the first block of a range. */
  void lacks(PkiId peer, RemoteStateRequest range, Now now) {
    stored(peer).lacks(range.first(), now);
  }

  /** See {@link TransferPeer#couldNotVerify}. */
  void couldNotVerify(PkiId peer, long number, long height) {
    stored(peer).couldNotVerify(number, height);
  }

  /** Records that a peer did not respond in time. */
  void silent(PkiId peer, RemoteStateRequest range, Now now) {
    stored(peer).silent(range, now);
    if (range.first() == range.last()) {
      gate.failedToSupply(peer, range.first());
    }
    lastSpan = stored(peer).span();
  }

  /**
   * Pauses requests to a peer because a block that it returned was rejected, or its link has
   * closed. Further rejected blocks in the same response do not extend the pause.
   */
  void rejected(PkiId peer, Now now) {
    forgetUseless(peer);
    if (stored(peer).pauseLeft(now).isZero()) {
      stored(peer).pause(now);
    }
  }

  /**
   * Forgets the blocks that a peer has returned, up to its first useful block. Otherwise, a useless
   * block would hide that block from the search, or a rejected copy of it would end the search.
   */
  private void forgetUseless(PkiId peer) {
    if (gate.firstUseful(0, peer) != 0) {
      stored(peer).forgetUpTo(gate.firstUseful(0, peer));
    }
  }
}
