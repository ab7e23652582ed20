// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.connection;

import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.time.Now;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * This node's links, indexed by link ID, and its peers, indexed by PKI-ID.
 *
 * <p>A peer is kept as long as it has a link, a dial or queued messages. A peer whose dials have
 * failed is also kept until the maximum backoff has elapsed. The number of peers is therefore
 * bounded by the number of links, dials and recently unreachable members.
 */
final class LinkTable {

  private static final int MIN_SWEEP = 64;

  private final ConnectionSettings settings;
  private final GossipMetrics metrics;
  private final ReceiveWindow.Budget receiveBudget;
  private final SendQueues.Totals queued = new SendQueues.Totals();
  private final Map<LinkId, Link> links = new LinkedHashMap<>();
  private final Set<LinkId> pendingHandshakes = new LinkedHashSet<>();
  private final Map<PkiId, Peer> peers = new LinkedHashMap<>();
  private final Map<LinkId, Transfer> transfers = new LinkedHashMap<>();
  private int openLinks;
  private long acceptedLinks;
  private int sweepAt = MIN_SWEEP;

  LinkTable(ConnectionSettings settings, GossipMetrics metrics) {
    this.settings = settings;
    this.metrics = metrics;
    this.receiveBudget = new ReceiveWindow.Budget(settings.links().readAheadBytes());
  }

  // ---- Links ----

  /** Returns whether the limits allow another inbound link. */
  boolean acceptsInbound() {
    return pendingHandshakes.size() < settings.links().pendingHandshakes()
        && links.size() < settings.links().total();
  }

  /** Adds a link that is about to be established. */
  Link add(LinkId id, Link.Purpose purpose) {
    Link link =
        new Link(id, purpose, new ReceiveWindow(settings.links(), receiveBudget), acceptedLinks);
    links.put(id, link);
    if (id.isInbound()) {
      acceptedLinks++;
      pendingHandshakes.add(id);
    }
    return link;
  }

  /** Returns how many inbound links have ever been added. */
  long acceptedLinks() {
    return acceptedLinks;
  }

  /** Returns the link with the given ID, or empty if it has been removed. */
  Optional<Link> find(LinkId id) {
    return Optional.ofNullable(links.get(id));
  }

  /** Marks a link as open. */
  void open(Link link, Link.State.Open state) {
    link.setState(state);
    pendingHandshakes.remove(link.id());
    openLinks++;
  }

  /** Marks an open link as closing. */
  void close(Link link, Link.State.Closing state) {
    link.setState(state);
    transfers.remove(link.id());
    openLinks--;
  }

  /** Removes a link that is down, regardless of its state. */
  void remove(Link link) {
    if (link.isOpen()) {
      openLinks--;
    }
    link.setState(new Link.State.Discarded());
    link.receiveWindow().close();
    links.remove(link.id());
    transfers.remove(link.id());
    pendingHandshakes.remove(link.id());
  }

  /** Records the progress of a large message, unless the link is not open. */
  void advance(Link link, int bytes, Now now) {
    if (link.state() instanceof Link.State.Open open) {
      link.progress().advance(bytes, now);
      transfers.computeIfAbsent(link.id(), id -> new Transfer(open.peerId(), link.progress()));
    }
  }

  /** Returns one transfer for each open link that has reported progress. */
  List<Transfer> transfers() {
    return List.copyOf(transfers.values());
  }

  /** Returns all links, oldest first. */
  List<Link> all() {
    return List.copyOf(links.values());
  }

  /** Returns the number of links in any state. */
  int size() {
    return links.size();
  }

  /** Returns the number of open links. */
  int openLinks() {
    return openLinks;
  }

  /** Returns the number of inbound links whose peer has not been authenticated yet. */
  int pendingHandshakes() {
    return pendingHandshakes.size();
  }

  // ---- Peers ----

  Optional<Peer> findPeer(PkiId id) {
    return Optional.ofNullable(peers.get(id));
  }

  /** Returns the peer with the given PKI-ID, adding it to the table if necessary. */
  Peer getOrCreatePeer(PkiId id, Now now) {
    Peer known = peers.get(id);
    if (known != null) {
      return known;
    }
    removeOldFailures(now);
    Peer peer = new Peer(id, new SendQueues(id, settings.lanes(), queued, metrics), now);
    peers.put(id, peer);
    return peer;
  }

  /** Removes a peer if it is idle and its most recent dials and links did not fail. */
  void removeIfIdle(Peer peer) {
    if (peer.isIdle() && peer.failures() == 0 && peer.flaps() == 0) {
      peers.remove(peer.id());
    }
  }

  private void removeOldFailures(Now now) {
    if (peers.size() < sweepAt) {
      return;
    }
    long keptNanos = settings.dialing().longestBackOff().toNanos();
    peers
        .values()
        .removeIf(peer -> peer.isIdle() && now.elapsedNanos() - peer.notBeforeNanos() >= keptNanos);
    sweepAt = Math.max(MIN_SWEEP, 2 * peers.size());
  }

  /** Returns all peers in insertion order. */
  List<Peer> peers() {
    return List.copyOf(peers.values());
  }

  /** Returns the number of messages in the longest send queue of any peer. */
  int longestQueue() {
    int longest = 0;
    for (Peer peer : peers.values()) {
      longest = Math.max(longest, peer.sendQueues().longest());
    }
    return longest;
  }

  /** Returns the totals across the send queues of all peers. */
  SendQueues.Totals queued() {
    return queued;
  }
}
