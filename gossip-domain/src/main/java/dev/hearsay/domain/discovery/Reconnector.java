// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.discovery;

import dev.hearsay.domain.connection.PeerAddress;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.time.Now;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Probes dead members in every {@code reconnectInterval}, so that a healed network becomes one
 * again.
 *
 * <p>A member that answers the probe gets a membership request with a new alive message. It is
 * alive here again when its own newer message arrives, not by the probe. Members that must not know
 * this node are not probed.
 *
 * <p>Few probes run at a time. If a round is too short for all dead members, those at seed
 * endpoints come first, and the others continue where the last round ended.
 */
final class Reconnector {

  private final DiscoveryNode node;
  private final MembershipTable table;
  private final HeartbeatPublisher own;
  private final MembershipSync sync;

  /** Members that wait for their probe in this round, by endpoint. */
  private final Map<Endpoint, MemberEntry> queue = new LinkedHashMap<>();

  /** When each running probe began. */
  private final Map<Endpoint, Long> probing = new LinkedHashMap<>();

  private PkiId lastProbed = PkiId.NONE;

  Reconnector(
      DiscoveryNode node, MembershipTable table, HeartbeatPublisher own, MembershipSync sync) {
    this.node = node;
    this.table = table;
    this.own = own;
    this.sync = sync;
  }

  /** Begins a round, and schedules the next one. */
  void roundDue(Now now) {
    node.services()
        .timers()
        .schedule(node.settings().reconnectInterval(), new DiscoveryTimer.ReconnectDue());
    probing.values().removeIf(begun -> now.hasPassed(node.settings().reconnectInterval(), begun));
    queue.clear();
    enqueue(table::isAtSeedEndpoint);
    enqueue(entry -> entry.pkiId().compareTo(lastProbed) > 0);
    enqueue(entry -> true);
    probeNext(now);
  }

  private void enqueue(Predicate<MemberEntry> filter) {
    for (MemberEntry entry : table.dead()) {
      Endpoint endpoint = entry.member().preferredEndpoint();
      if (filter.test(entry) && mayProbe(entry) && !probing.containsKey(endpoint)) {
        queue.putIfAbsent(endpoint, entry);
      }
    }
  }

  private boolean mayProbe(MemberEntry entry) {
    return entry.member().preferredEndpoint().isDialable()
        && node.mayConnect(entry.org(), entry.hasExternalEndpoint());
  }

  private void probeNext(Now now) {
    int free = Math.max(0, node.limits().maxProbes() - probing.size());
    for (Map.Entry<Endpoint, MemberEntry> next : queue.entrySet().stream().limit(free).toList()) {
      queue.remove(next.getKey());
      if (!table.isAtSeedEndpoint(next.getValue())) {
        lastProbed = next.getValue().pkiId();
      }
      probing.put(next.getKey(), now.elapsedNanos());
      node.services().messenger().probe(next.getKey(), now);
    }
  }

  /** A probe ended; without effect if it was not begun here. */
  void probed(Endpoint endpoint, boolean answered, Now now) {
    if (probing.remove(endpoint) == null) {
      return;
    }
    if (answered) {
      requestFromDeadAt(endpoint, now);
    }
    probeNext(now);
  }

  private void requestFromDeadAt(Endpoint endpoint, Now now) {
    List<MemberEntry> members =
        table.dead().stream()
            .filter(entry -> entry.member().preferredEndpoint().equals(endpoint))
            .filter(this::mayProbe)
            .toList();
    for (MemberEntry entry : members) {
      PeerAddress address = new PeerAddress(entry.pkiId(), endpoint);
      // If too many wait for a message already, the next round tries again.
      var ignored = own.tryRequestNew((alive, later) -> sync.request(address, alive, later), now);
    }
  }
}
