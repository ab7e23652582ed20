// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.peer.history;

import static dev.hearsay.domain.id.BlockNumbers.isBelow;

import dev.hearsay.application.fetch.BlockSource;
import dev.hearsay.application.fetch.PeerSource;
import dev.hearsay.domain.channel.ChannelPeer;
import dev.hearsay.domain.config.OrderingService;
import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides where blocks are fetched from: the peers of the local organization first, then the
 * orderers, and then other peers.
 */
record Sources(ChannelLedger ledger, HistoryPorts ports) {

  /**
   * Returns the sources in order of preference.
   *
   * @param peers returns the peers that may have the block with a given number
   */
  List<BlockSource> inOrder(LongFunction<List<NetworkMember>> peers, BooleanSupplier usesOrderers) {
    return List.of(
        new PeerSource(ports.forFetching(), number -> inOrgs(peers.apply(number), this::isLocal)),
        new OrdererSource(ports, () -> orderers(usesOrderers.getAsBoolean())),
        new PeerSource(
            ports.forFetching(), number -> inOrgs(peers.apply(number), org -> !isLocal(org))));
  }

  private OrderingService orderers(boolean usesOrderers) {
    return usesOrderers ? ports.delivery().overridden(ledger.orderers()) : OrderingService.NONE;
  }

  /** Returns the {@linkplain BatchResult#source names} of all sources that can be asked. */
  Stream<String> names(List<NetworkMember> peers, boolean usesOrderers) {
    return Stream.concat(
        inOrgs(peers, org -> true).stream().map(PeerSource::nameOf),
        orderers(usesOrderers).orderers().stream().map(OrdererSource::nameOf));
  }

  /** Returns the channel's peers that claim to have a block. */
  List<NetworkMember> peersAbove(long number) {
    return ports.gossip().peers().stream()
        .filter(peer -> isBelow(number, peer.properties().ledgerHeight()))
        .map(ChannelPeer::member)
        .toList();
  }

  /**
   * Returns the peers that may be in the channel. A node outside the channel cannot tell which ones
   * are, but it must not reveal the channel's name to unrelated organizations.
   */
  List<NetworkMember> possibleMembers() {
    return inOrgs(
        ports.gossip().view().alive(), org -> isLocal(org) || ledger.config().hasMember(org));
  }

  private boolean isLocal(OrgId org) {
    return org.equals(ports.gossip().view().org());
  }

  /** Returns the peers that have an endpoint and belong to one of the given organizations. */
  private List<NetworkMember> inOrgs(List<NetworkMember> peers, Predicate<OrgId> orgs) {
    Set<PkiId> matching =
        ports.gossip().view().identities().stream()
            .filter(identity -> orgs.test(identity.org()))
            .map(ValidatedIdentity::pkiId)
            .collect(Collectors.toSet());
    return peers.stream()
        .filter(peer -> matching.contains(peer.pkiId()) && !peer.preferredEndpoint().isNone())
        .toList();
  }
}
