// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.port.GossipMetrics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Reports the number of peers in a channel, and which peers joined or left since the last report
 * (channels §9).
 *
 * <p>A peer that reappears at the same endpoint with a new PKI-ID is not reported as joining or
 * leaving.
 */
final class MembershipTracker {

  private final ChannelId channel;
  private final GossipMetrics metrics;
  private List<ChannelPeer> last = List.of();

  MembershipTracker(ChannelId channel, GossipMetrics metrics) {
    this.channel = channel;
    this.metrics = metrics;
  }

  /**
   * Reports the peer count and any changes.
   *
   * @param peers the current peers, ordered by PKI-ID
   */
  void report(List<ChannelPeer> peers) {
    metrics.on(new GossipEvent.ChannelPeers(channel, peers.size()));
    if (!areTheSame(peers, last)) {
      reportDifference(endpoints(last), endpoints(peers));
    }
    last = peers;
  }

  private static boolean areTheSame(List<ChannelPeer> peers, List<ChannelPeer> others) {
    boolean same = peers.size() == others.size();
    for (int i = 0; same && i < peers.size(); i++) {
      same = peers.get(i).member().pkiId().equals(others.get(i).member().pkiId());
    }
    return same;
  }

  private static Map<PkiId, Endpoint> endpoints(List<ChannelPeer> peers) {
    Map<PkiId, Endpoint> endpoints = new LinkedHashMap<>();
    peers.forEach(peer -> endpoints.put(peer.member().pkiId(), peer.member().preferredEndpoint()));
    return endpoints;
  }

  private void reportDifference(Map<PkiId, Endpoint> before, Map<PkiId, Endpoint> current) {
    Map<PkiId, Endpoint> departed = without(before, current);
    Map<PkiId, Endpoint> arrived = without(current, before);
    if (!sameEndpoints(departed, arrived)) {
      departed.forEach((peer, endpoint) ->
          metrics.on(new GossipEvent.ChannelPeerOffline(channel, peer, endpoint)));
      arrived.forEach((peer, endpoint) ->
          metrics.on(new GossipEvent.ChannelPeerOnline(channel, peer, endpoint)));
    }
  }

  private static Map<PkiId, Endpoint> without(
      Map<PkiId, Endpoint> all, Map<PkiId, Endpoint> excluded) {
    Map<PkiId, Endpoint> rest = new LinkedHashMap<>(all);
    rest.keySet().removeAll(excluded.keySet());
    return rest;
  }

  private static boolean sameEndpoints(
      Map<PkiId, Endpoint> departed, Map<PkiId, Endpoint> arrived) {
    return sorted(departed).equals(sorted(arrived));
  }

  private static List<Endpoint> sorted(Map<PkiId, Endpoint> peers) {
    return peers.values().stream().sorted().toList();
  }
}
