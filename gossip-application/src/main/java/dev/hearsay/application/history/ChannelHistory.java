// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.history;

import dev.hearsay.application.commit.Committer;
import dev.hearsay.application.delivery.DeliveryClientSettings;
import dev.hearsay.application.delivery.DeliveryClientSettings.Leadership;
import dev.hearsay.domain.channel.ChannelPeer;
import dev.hearsay.domain.channel.ChannelView;
import dev.hearsay.domain.config.ChannelConfig.Organization;
import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Backfills one channel's ledger, and advances the ledger while its configuration does not admit
 * the node. Both ask the peers of the local organization first, then the orderers, and then other
 * peers. A node that cannot be a leader never contacts an orderer.
 *
 * <p>Confined to the thread of its {@link HistoryPorts}.
 */
public final class ChannelHistory {

  private final ChannelId channel;
  private final Committer committer;
  private final DeliveryClientSettings delivery;
  private final HistoryPorts ports;
  private final List<BatchFetcher> fetchers = new ArrayList<>();

  /**
   * Creates a history that does nothing until {@link #start} is called.
   *
   * @param turns the permits that limit how many of the node's channels backfill at the same time
   */
  public ChannelHistory(
      Committer committer, DeliveryClientSettings delivery, Semaphore turns, HistoryPorts ports) {
    this.channel = committer.config().channel();
    this.committer = committer;
    this.delivery = delivery;
    this.ports = ports;
    Leadership leadership = delivery.leadership();
    // A static leader's own stream keeps running while the organization is not a member.
    fetchers.add(
        new BatchFetcher(
            new Readmission(committer, ports),
            sources(number -> possibleMembers(), leadership == Leadership.ELECTED),
            new Semaphore(1),
            ports));
    committer
        .backfillable()
        .ifPresent(ledger ->
            fetchers.add(
                new BatchFetcher(
                    new Backfill(ledger, committer, this::isBehind, ports),
                    sources(this::peersAbove, leadership != Leadership.NONE),
                    turns,
                    ports)));
  }

  private List<BlockSource> sources(LongFunction<List<NetworkMember>> peers, boolean usesOrderers) {
    List<BlockSource> sources = new ArrayList<>();
    sources.add(new PeerSource(ports, number -> inOrgs(peers.apply(number), this::isLocal)));
    if (usesOrderers) {
      sources.add(
          new OrdererSource(
              channel,
              ports,
              delivery.patience(),
              () -> delivery.overridden(committer.orderers())));
    }
    sources.add(new PeerSource(ports, number -> inOrgs(peers.apply(number), org -> !isLocal(org))));
    return sources;
  }

  private boolean isBehind() {
    return !peersAbove(committer.position().height()).isEmpty();
  }

  /** Returns the channel's peers that claim to have a block. */
  private List<NetworkMember> peersAbove(long number) {
    return ports.view().channel(channel).map(ChannelView::peers).orElse(List.of()).stream()
        .filter(peer -> BlockNumbers.isBelow(number, peer.properties().ledgerHeight()))
        .map(ChannelPeer::member)
        .toList();
  }

  /**
   * Returns the peers that may be in the channel. A node outside the channel cannot tell which ones
   * are, but it must not reveal the channel's name to unrelated organizations.
   */
  private List<NetworkMember> possibleMembers() {
    List<OrgId> members =
        committer.config().applicationOrgs().stream().map(Organization::org).toList();
    return inOrgs(ports.view().alive(), org -> isLocal(org) || members.contains(org));
  }

  private boolean isLocal(OrgId org) {
    return org.equals(ports.view().org());
  }

  /** Returns the peers that have an endpoint and belong to one of the given organizations. */
  private List<NetworkMember> inOrgs(List<NetworkMember> peers, Predicate<OrgId> orgs) {
    Set<PkiId> matching =
        ports.view().identities().stream()
            .filter(identity -> orgs.test(identity.org()))
            .map(ValidatedIdentity::pkiId)
            .collect(Collectors.toSet());
    return peers.stream()
        .filter(peer -> matching.contains(peer.pkiId()) && !peer.preferredEndpoint().isNone())
        .toList();
  }

  /** Fetches any blocks that are missing now, and those that turn out to be missing later. */
  public void start() {
    committer.watch(() -> ports.after(Duration.ZERO, this::wake));
    wake();
  }

  private void wake() {
    fetchers.forEach(BatchFetcher::wake);
  }

  /** Stops fetching permanently. */
  public void stop() {
    fetchers.forEach(BatchFetcher::close);
  }
}
