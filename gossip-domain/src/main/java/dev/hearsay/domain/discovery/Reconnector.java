// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.discovery;

import dev.hearsay.domain.connection.PeerAddress;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.time.Now;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.function.Predicate;

/**
 * The component that probes dead members every {@code reconnectInterval}, so that a partitioned
 * network merges again once connectivity is restored (discovery §10.5).
 *
 * <p>A member that answers the probe is sent a membership request with a fresh heartbeat. The probe
 * alone does not revive the member; that happens when a newer heartbeat from the member arrives.
 * Members that are not allowed to learn about this node are not probed.
 *
 * <p>Unlike Fabric, which probes all dead members in parallel, this class runs only a few probes at
 * a time. If a round is too short to probe every dead member, members at seed endpoints go first,
 * and the rest are probed starting from where the previous round stopped.
 *
 * <p>Also unlike Fabric, this class probes a seed that has just been declared dead between rounds,
 * according to {@link SeedBackOff}. A restarted member normally finds the network through its own
 * seeds, but a seed often has none.
 */
final class Reconnector {

  /**
   * The approximate number of nodes that probe a dead seed between rounds at any one time. One node
   * is enough to bring the seed back, so in a larger network each node skips some of its probes.
   */
  private static final int SEED_PROBERS = 16;

  private final DiscoveryContext node;
  private final MembershipTable table;
  private final HeartbeatPublisher heartbeats;
  private final MembershipSync sync;
  private final Predicate<MemberEntry> isSeed;
  private final SeedBackOff backOff;

  /** The members that are waiting to be probed in this round, by endpoint. */
  private final Map<Endpoint, MemberEntry> queue = new LinkedHashMap<>();

  /** The members of which a peer has news. They wait for the round, so they cannot starve it. */
  private final SequencedSet<PkiId> rumored = new LinkedHashSet<>();

  /** The start time of each running probe. */
  private final Map<Endpoint, Long> probing = new LinkedHashMap<>();

  private PkiId lastProbed = PkiId.NONE;

  Reconnector(
      DiscoveryContext node,
      MembershipTable table,
      HeartbeatPublisher heartbeats,
      MembershipSync sync,
      Predicate<MemberEntry> isSeed) {
    this.node = node;
    this.table = table;
    this.heartbeats = heartbeats;
    this.sync = sync;
    this.isSeed = isSeed;
    this.backOff = new SeedBackOff(node);
  }

  /** Starts a round and schedules the next one. */
  void roundDue(Now now) {
    node.schedule(node.settings().reconnectInterval(), new DiscoveryTimer.ReconnectDue());
    probing.values().removeIf(begun -> now.hasPassed(node.settings().reconnectInterval(), begun));
    queue.clear();
    rumored.clear();
    enqueue(table::isAtSeedEndpoint);
    enqueue(entry -> entry.pkiId().compareTo(lastProbed) > 0);
    enqueue(entry -> true);
    probeNext(now);
  }

  /** Probes a dead member before the next round, because a peer has a newer heartbeat of it. */
  void probeSoon(PkiId member, Now now) {
    rumored.add(member);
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
      probe(next.getKey(), now);
    }
    while (probing.size() < node.limits().maxProbes() && !rumored.isEmpty()) {
      table
          .find(rumored.removeFirst())
          .filter(entry -> !table.isAlive(entry.pkiId()) && mayProbe(entry))
          .map(entry -> entry.member().preferredEndpoint())
          .filter(endpoint -> !probing.containsKey(endpoint))
          .ifPresent(endpoint -> probe(endpoint, now));
    }
  }

  private void probe(Endpoint endpoint, Now now) {
    probing.put(endpoint, now.elapsedNanos());
    node.services().messenger().probe(endpoint, now);
  }

  // ---- Seeds ----

  /** Starts probing a member between rounds if the member is a seed. */
  void onDeclaredDead(MemberEntry member) {
    if (isSeed.test(member) && mayProbe(member)) {
      scheduleSeedProbe(member, 1);
    }
  }

  private void scheduleSeedProbe(MemberEntry seed, int attempt) {
    DiscoveryTimer due = new DiscoveryTimer.SeedProbeDue(seed.pkiId(), seed.heardNanos(), attempt);
    node.schedule(backOff.after(attempt), due);
  }

  /** Probes a dead seed, unless it has been heard from or is no longer a seed. */
  void seedProbeDue(DiscoveryTimer.SeedProbeDue due, Now now) {
    table
        .find(due.seed())
        .filter(seed -> !table.isAlive(seed.pkiId()) && seed.heardNanos() == due.heardNanos())
        .filter(isSeed)
        .ifPresent(seed -> probeSeed(seed, due.attempt(), now));
  }

  private void probeSeed(MemberEntry seed, int attempt, Now now) {
    if (attempt < SeedBackOff.LAST_EARLY_ATTEMPT) {
      scheduleSeedProbe(seed, attempt + 1);
    }
    Endpoint endpoint = seed.member().preferredEndpoint();
    boolean isChosen =
        node.services().randomness().nextInt(table.roster().size() + 1) < SEED_PROBERS;
    if (isChosen && !probing.containsKey(endpoint) && probing.size() < node.limits().maxProbes()) {
      probe(endpoint, now);
    }
  }

  // ---- Results ----

  /** Handles the result of a probe. Has no effect if this class did not start the probe. */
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
      // If too many callers are already waiting for a heartbeat, the request is retried in the next
      // round.
      var _ = heartbeats.tryRequestNew((alive, later) -> sync.request(address, alive, later), now);
    }
  }
}
