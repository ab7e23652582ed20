// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import dev.hearsay.domain.discovery.MembershipView;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.limit.Require;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Limits the total size of the StateInfos in all channels, and decides which ones to evict.
 *
 * <ul>
 *   <li>The channel that uses the most memory gives way, so a busy channel cannot crowd out a quiet
 *       one.
 *   <li>That channel evicts larger StateInfos before smaller ones, and then those from other
 *       organizations. Among the rest, it keeps the peers that follow this node in the ring of
 *       PKI-IDs. If every node is short of memory, blocks can then still travel around the ring.
 *   <li>A channel needs a live peer to fetch blocks, preferably in the local organization. Such a
 *       peer is evicted only if no channel has a StateInfo of lower {@link Importance}.
 * </ul>
 *
 * <p>These rules do not depend on the order in which StateInfos arrive, and a new StateInfo is
 * admitted only if they would keep it. An idle node thus never verifies a StateInfo twice.
 *
 * <p>Owned by {@link ChannelState}.
 */
final class StateInfoBudget {

  /**
   * What the budget knows about a StateInfo.
   *
   * @param hasLeft whether the StateInfo says that its author has left the channel
   * @param weight the size in bytes
   */
  record Charge(PkiId author, OrgId org, boolean hasLeft, int weight) {

    /**
     * Returns the size for comparisons, which is rounded down to a power of two. Otherwise, peers
     * would displace each other whenever a signature is one byte shorter than the last.
     */
    private int sizeClass() {
      return Integer.highestOneBit(weight);
    }
  }

  /** What a channel loses with a StateInfo, from the most to the least important. */
  private enum Importance {
    LAST_PEER,
    LAST_PEER_OF_LOCAL_ORG,
    SPARE
  }

  private record Eviction(Share share, Charge charge, Importance importance) {}

  private static final Comparator<Share> MOST_PROTECTED_FIRST =
      Comparator.comparing(Share::lowestImportance)
          .thenComparingLong(share -> share.roundedBytes)
          .thenComparingLong(share -> share.number);

  /**
   * The order within a channel. The size must come first, as it does between channels, or three
   * StateInfos could displace each other in a cycle.
   */
  private final Comparator<Charge> mostWantedFirst;

  private final MembershipView members;
  private final OrgId localOrg;

  /** The shares that are not empty. */
  private final Set<Share> shares = new LinkedHashSet<>();

  private long sharesCreated;
  private long maxBytes = Long.MAX_VALUE;
  private long bytes;

  /** The live members as of {@link #membersVersion}. */
  private final Set<PkiId> alive = new HashSet<>();

  private long membersVersion = -1;

  /** Creates a budget without a limit. */
  StateInfoBudget(ChannelContext node) {
    PkiId self = node.self().pkiId();
    this.members = node.members();
    this.localOrg = node.self().org();
    this.mostWantedFirst =
        Comparator.comparingInt(Charge::sizeClass)
            .thenComparing(charge -> !isLocal(charge))
            .thenComparing(charge -> charge.author().compareTo(self) < 0)
            .thenComparing(Charge::author);
  }

  /**
   * Creates the share of one channel.
   *
   * @param evict removes an author's StateInfo from the channel, and {@linkplain Share#release
   *     releases} its charge
   */
  Share newShare(Consumer<PkiId> evict) {
    return new Share(sharesCreated++, evict);
  }

  /** Changes the limit, and evicts StateInfos until it is met. */
  void limit(long limitBytes) {
    Require.that(limitBytes >= 0, "maxBytes", limitBytes, "be 0 or more");
    maxBytes = limitBytes;
    enforce();
  }

  /** Evicts StateInfos until the limit is met. */
  void enforce() {
    while (bytes > maxBytes) {
      Eviction next = nextEviction();
      next.share().evict.accept(next.charge().author());
    }
  }

  private Eviction nextEviction() {
    return Collections.max(shares, MOST_PROTECTED_FIRST).leastWanted();
  }

  private boolean isLocal(Charge charge) {
    return charge.org().equals(localOrg);
  }

  /** Returns whether the channel lists the StateInfo's author as a peer. */
  private boolean isListed(Charge charge) {
    if (membersVersion != members.version()) {
      membersVersion = members.version();
      alive.clear();
      members.roster().forEach(member -> alive.add(member.pkiId()));
    }
    return !charge.hasLeft() && alive.contains(charge.author());
  }

  /** The StateInfos of one channel. */
  final class Share {
    private final long number;
    private final Consumer<PkiId> evict;
    private final NavigableSet<Charge> charges = new TreeSet<>(mostWantedFirst);
    private long roundedBytes;

    private Share(long number, Consumer<PkiId> evict) {
      this.number = number;
      this.evict = evict;
    }

    /** Charges a StateInfo whose author has no other charge in this share. Evicts nothing. */
    void charge(Charge charge) {
      charges.add(charge);
      shares.add(this);
      roundedBytes += charge.sizeClass();
      bytes += charge.weight();
    }

    void release(Charge charge) {
      charges.remove(charge);
      if (charges.isEmpty()) {
        shares.remove(this);
      }
      roundedBytes -= charge.sizeClass();
      bytes -= charge.weight();
    }

    /**
     * Returns whether {@link #enforce} would keep the first StateInfo of an author. The answer
     * comes from a dry run, which releases the charges in the order of eviction and then restores
     * them.
     */
    boolean wouldKeep(Charge candidate) {
      charge(candidate);
      List<Eviction> released = new ArrayList<>();
      while (bytes > maxBytes && charges.contains(candidate)) {
        Eviction next = nextEviction();
        next.share().release(next.charge());
        released.add(next);
      }
      boolean isKept = charges.contains(candidate);
      released.forEach(eviction -> eviction.share().charge(eviction.charge()));
      release(candidate);
      return isKept;
    }

    private Importance lowestImportance() {
      // At most two charges are not spare.
      return charges.size() > 2 ? Importance.SPARE : leastWanted().importance();
    }

    /**
     * Returns the charge to evict first. A peer that is dead or has left is spare, but keeps its
     * rank. Otherwise, an older StateInfo could soon replace the one that announces a departure.
     */
    private Eviction leastWanted() {
      Charge anyPeer = firstListed(charge -> true);
      Charge localPeer = firstListed(charge -> isLocal(charge));
      for (Charge charge : charges.descendingSet()) {
        if (!charge.equals(anyPeer) && !charge.equals(localPeer)) {
          return new Eviction(this, charge, Importance.SPARE);
        }
      }
      return new Eviction(
          this,
          charges.last(),
          charges.size() == 1 ? Importance.LAST_PEER : Importance.LAST_PEER_OF_LOCAL_ORG);
    }

    private @Nullable Charge firstListed(Predicate<Charge> filter) {
      for (Charge charge : charges) {
        if (filter.test(charge) && isListed(charge)) {
          return charge;
        }
      }
      return null;
    }
  }
}
