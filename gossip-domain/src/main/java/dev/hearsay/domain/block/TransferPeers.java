// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block;

import static dev.hearsay.domain.id.BlockNumbers.isBelow;
import static dev.hearsay.domain.id.BlockNumbers.lower;

import dev.hearsay.domain.connection.Reachable;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content.RemoteStateRequest;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Chooses the peer for the next request for a range of blocks, and the range.
 *
 * <p>Any peer of the channel can be asked that claims to have the block and has no request: of
 * those that were silent the fewest times in a row, preferably one of the own organization, and one
 * that has answered before. A peer whose ledger begins later is left out while another has all.
 *
 * <p>If all answer that they lack the lowest missing block, their ledgers begin later. Then single
 * blocks are requested to find where, each halving what is in question.
 */
final class TransferPeers {

  private final BlockPeers peers;
  private final Randomness randomness;
  private final Map<PkiId, TransferPeer> known = new LinkedHashMap<>();

  /** Peers that were not asked yet begin with the span that was the last to be answered. */
  private long lastSpan = StateTransfer.MAX_SPAN;

  /** A request to send. */
  record Target(Reachable peer, RemoteStateRequest range) {}

  TransferPeers(BlockPeers peers, Randomness randomness) {
    this.peers = peers;
    this.randomness = randomness;
  }

  /**
   * The next request for a missing range; empty if no peer can be asked at the moment.
   *
   * @param most how many blocks may be requested
   * @param inFlight the requests that are not answered yet
   */
  Optional<Target> next(BlockRange missing, long most, RangeRequests inFlight, Now now) {
    List<Reachable> suitable = best(missing, missing.from() + 1, now);
    if (suitable.isEmpty() && inFlight.isEmpty()) {
      return search(missing, now);
    }
    return anyOf(suitable, peer -> !inFlight.isAsked(peer.pkiId()))
        .map(peer -> {
          long span = lower(of(peer).span(), lower(most, missing.to() - missing.from()) - 1);
          return new Target(peer, new RemoteStateRequest(missing.from(), missing.from() + span));
        });
  }

  /** One that has answered before, if there is any. */
  private Optional<Reachable> anyOf(List<Reachable> suitable, Predicate<Reachable> isFree) {
    return Stream.<Predicate<Reachable>>of(peer -> of(peer).hasAnswered(), peer -> true)
        .flatMap(preferred -> randomness.choose(suitable, 1, preferred.and(isFree)).stream())
        .findFirst();
  }

  /** Forgets the peers that do not claim to have a block. */
  void forgetAllWithout(long number) {
    Set<PkiId> kept = new LinkedHashSet<>();
    above(number).forEach(peer -> kept.add(peer.pkiId()));
    known.keySet().retainAll(kept);
  }

  private Optional<Target> search(BlockRange gap, Now now) {
    long end = lowestPresent(gap);
    return anyOf(best(gap, end, now), peer -> true)
        .map(peer -> {
          long begin = of(peer).absentBelow(now);
          long middle = begin + Long.divideUnsigned(endOf(peer, end) - begin, 2);
          return new Target(peer, new RemoteStateRequest(middle, middle));
        });
  }

  /** The peers that claim to have a block, those of the own organization first. */
  private List<Reachable> above(long number) {
    List<Reachable> all = new ArrayList<>(peers.ofOwnOrgAbove(number));
    all.addAll(peers.ofOtherOrgsAbove(number));
    return all;
  }

  /** The peers to ask among those that may have blocks of a gap below {@code end}. */
  private List<Reachable> best(BlockRange gap, long end, Now now) {
    List<Reachable> own = able(peers.ofOwnOrgAbove(gap.from()), end, now);
    List<Reachable> others = able(peers.ofOtherOrgsAbove(gap.from()), end, now);
    int fewest =
        Stream.concat(own.stream(), others.stream())
            .mapToInt(peer -> of(peer).silences())
            .min()
            .orElse(0);
    return Stream.of(own, others)
        .map(group -> group.stream().filter(peer -> of(peer).silences() == fewest).toList())
        .filter(group -> !group.isEmpty())
        .findFirst()
        .map(group -> withAllBlocks(group, now))
        .orElse(List.of());
  }

  /** Those that were not found to lack anything, if there are any. */
  private List<Reachable> withAllBlocks(List<Reachable> group, Now now) {
    List<Reachable> complete =
        group.stream().filter(peer -> of(peer).absentBelow(now) == 0).toList();
    return complete.isEmpty() ? group : complete;
  }

  private List<Reachable> able(List<Reachable> candidates, long end, Now now) {
    return candidates.stream()
        .filter(peer -> mayHaveBelow(end, peer, now) && of(peer).pauseLeft(now).isZero())
        .toList();
  }

  /** The lowest number of a gap that a peer has returned; the end of the gap if there is none. */
  long lowestPresent(BlockRange gap) {
    return lowestPresent(above(gap.from()), gap);
  }

  private long lowestPresent(List<Reachable> all, BlockRange gap) {
    long lowest = gap.to();
    for (Reachable peer : all) {
      long present = of(peer).present();
      lowest = isBelow(present, gap.from()) ? lowest : lower(lowest, present);
    }
    return lowest;
  }

  /**
   * Whether a peer claims to have blocks of a gap below {@code end}, and was not found to lack
   * them.
   */
  boolean mayHaveBelow(long end, BlockRange gap, Now now) {
    return above(gap.from()).stream().anyMatch(peer -> mayHaveBelow(end, peer, now));
  }

  private boolean mayHaveBelow(long end, Reachable peer, Now now) {
    return isBelow(of(peer).absentBelow(now), endOf(peer, end));
  }

  /** Where the ledger of a peer ends, if that is below {@code end}. */
  private long endOf(Reachable peer, long end) {
    return lower(end, peers.heightClaimedBy(peer.pkiId()));
  }

  /** Whether a peer has answered that it lacks a block. */
  boolean lacks(PkiId peer, long number, Now now) {
    return known.containsKey(peer) && isBelow(number, stored(peer).absentBelow(now));
  }

  /** Whether any peer has answered that it lacks a block. */
  boolean isAnyLacking(long number, Now now) {
    return known.keySet().stream().anyMatch(peer -> lacks(peer, number, now));
  }

  /** When the first peer can be asked again that pauses; empty if none does. */
  Optional<Duration> shortestPause(Now now) {
    return known.values().stream()
        .map(peer -> peer.pauseLeft(now))
        .filter(Duration::isPositive)
        .min(Duration::compareTo);
  }

  /** What is known of a peer; nothing is stored before it has answered, or has not in time. */
  private TransferPeer of(Reachable peer) {
    TransferPeer asked = known.get(peer.pkiId());
    return asked == null ? unasked() : asked;
  }

  private TransferPeer unasked() {
    return new TransferPeer(lastSpan, randomness);
  }

  private TransferPeer stored(PkiId peer) {
    return known.computeIfAbsent(peer, unknown -> unasked());
  }

  // ---- answers

  /** A peer has returned the first block of a range, and maybe more. */
  void answered(PkiId peer, RemoteStateRequest range) {
    lastSpan = stored(peer).span();
    stored(peer).answered(range);
  }

  /** A peer has answered without the first block of a range. */
  void lacks(PkiId peer, RemoteStateRequest range, Now now) {
    stored(peer).lacks(range.first(), now);
  }

  /** A peer has not answered in time. */
  void silent(PkiId peer, RemoteStateRequest range, Now now) {
    stored(peer).silent(range, now);
    lastSpan = stored(peer).span();
  }

  /** A peer has returned a block that was not accepted. Others of the same response follow. */
  void rejected(PkiId peer, Now now) {
    if (stored(peer).pauseLeft(now).isZero()) {
      stored(peer).pause(now);
    }
  }
}
