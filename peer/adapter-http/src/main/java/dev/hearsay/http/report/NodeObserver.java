// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.http.report;

import dev.hearsay.domain.discovery.SelfDescription;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.EnumText;
import dev.hearsay.domain.port.InlineListener;
import dev.hearsay.http.map.Observation;
import dev.hearsay.http.report.MemberHistory.Decision;
import java.time.Clock;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Uses the events that a node reports to track the node's links, its recent rejections, and its
 * decisions about peers. Events of general interest are forwarded to the event feed. This class is
 * thread-safe, and its memory use is bounded.
 */
public final class NodeObserver implements InlineListener {
  private final EventFeed feed;
  private final Clock clock;
  private final Map<LinkId, OpenLink> links = new ConcurrentHashMap<>();
  private final Map<PkiId, Traffic> traffic = new ConcurrentHashMap<>();
  private final MemberHistory<PkiId> peers = new MemberHistory<>();
  private final MemberHistory<Endpoint> endpoints = new MemberHistory<>();
  private final Map<ChannelId, Endpoint> orderers = new ConcurrentHashMap<>();
  private final RecentRejections rejections = new RecentRejections();
  private volatile ReportedView view = new ReportedView();
  private volatile PkiId node = PkiId.NONE;
  private volatile Observation.@Nullable Started description;
  private volatile boolean isStopped;
  private volatile boolean isPaused;
  private volatile Instant started = Instant.EPOCH;
  private volatile Function<PkiId, Optional<String>> certificates = peer -> Optional.empty();

  /** The certificate names of the peers whose identities the node has stored, by PKI-ID. */
  private final Map<String, String> names = new ConcurrentHashMap<>();

  /** An open link to a peer. */
  public record OpenLink(LinkId id, PkiId peer, String address, Instant since) {}

  /** The total bytes sent to and received from a peer since it connected. */
  private record Traffic(LongAdder sent, LongAdder received) {}

  /** Creates an observer for a node that has not started yet. */
  public NodeObserver(EventFeed feed, Clock clock) {
    this.feed = feed;
    this.clock = clock;
  }

  /**
   * Records that the node is about to start, and discards everything that a previous node reported.
   *
   * @param certificates looks up the name in the certificate of a newly discovered peer
   */
  public void starts(SelfDescription self, Function<PkiId, Optional<String>> certificates) {
    links.clear();
    traffic.clear();
    peers.clear();
    endpoints.clear();
    rejections.clear();
    orderers.clear();
    names.clear();
    view = new ReportedView();
    view.organizations.put(self.pkiId(), self.org());
    this.certificates = certificates;
    node = self.pkiId();
    started = clock.instant();
    learn(node);
    description = new Observation.Started(nameOf(node), self.org(), self.internalEndpoint());
    isStopped = false;
    isPaused = false;
    feed.add(node, description);
  }

  /** Records that the node has stopped. */
  public void stopped() {
    links.clear();
    isStopped = true;
    feed.add(node, new Observation.Stopped());
  }

  /** Records that the node has been paused, or has resumed. */
  public void paused(boolean isPaused) {
    this.isPaused = isPaused;
    feed.add(node, new Observation.Paused(isPaused));
  }

  @Override
  public void on(GossipEvent event) {
    view.apply(event);
    switch (event) {
      case GossipEvent.MessageSent sent -> count(sent.peer(), Traffic::sent, sent.bytes());
      case GossipEvent.MessageReceived received ->
          count(received.peer(), Traffic::received, received.bytes());
      case GossipEvent.Rejected rejected -> {
        Observation.Rejections group = rejections.add(rejected, clock.instant());
        if (group.isNews()) {
          feed.add(node, group);
        }
      }
      case GossipEvent.DialFailed failed ->
          endpoints.add(failed.endpoint(), decision("not reached", failed.detail()));
      case GossipEvent.LinkOpened opened -> {
        Instant now = clock.instant();
        links.put(
            opened.link(), new OpenLink(opened.link(), opened.peer(), opened.remoteAddress(), now));
        traffic.putIfAbsent(opened.peer(), new Traffic(new LongAdder(), new LongAdder()));
        report(event, opened.peer(), decision("connected", ""));
      }
      case GossipEvent.LinkClosed closed -> {
        links.remove(closed.link());
        if (links.values().stream().noneMatch(link -> link.peer().equals(closed.peer()))) {
          traffic.remove(closed.peer());
        }
        report(event, closed.peer(), decision("disconnected", closed.cause()));
      }
      case GossipEvent.MemberAlive alive ->
          report(event, alive.peer(), state("alive", EnumText.of(alive.cause())));
      case GossipEvent.MemberDead dead ->
          report(event, dead.peer(), state("dead", EnumText.of(dead.cause())));
      case GossipEvent.MemberForgotten gone ->
          report(event, gone.peer(), decision("forgotten", EnumText.of(gone.cause())));
      case GossipEvent.IdentityPurged purged -> {
        names.remove(purged.peer().toString());
        peers.add(purged.peer(), decision("identity removed", EnumText.of(purged.cause())));
      }
      case GossipEvent.IdentityLearned learned -> {
        learn(learned.peer());
        report(event);
      }
      case GossipEvent.LedgerHeight _ -> report(event);
      case GossipEvent.BlockDelivered _ -> report(event);
      case GossipEvent.Fetching fetching -> fetchesFrom(fetching.channel(), fetching.orderer());
      default -> {}
    }
  }

  private void fetchesFrom(ChannelId channel, Endpoint orderer) {
    Endpoint before = orderer.isNone() ? orderers.remove(channel) : orderers.put(channel, orderer);
    if (!orderer.equals(Objects.requireNonNullElse(before, Endpoint.NONE))) {
      feed.add(node, new Observation.OrdererChanged(channel, orderer));
    }
  }

  private void learn(PkiId peer) {
    certificates.apply(peer).ifPresent(name -> names.put(peer.toString(), name));
  }

  private void count(PkiId peer, Function<Traffic, LongAdder> way, int bytes) {
    Traffic known = traffic.get(peer);
    if (known != null) {
      way.apply(known).add(bytes);
    }
  }

  private void report(GossipEvent event, PkiId peer, Decision decision) {
    peers.add(peer, decision);
    report(event);
  }

  private void report(GossipEvent event) {
    feed.add(node, new Observation.Reported(event));
  }

  private Decision decision(String text, String reason) {
    return new Decision(clock.instant(), false, text, reason);
  }

  private Decision state(String text, String reason) {
    return new Decision(clock.instant(), true, text, reason);
  }

  // ---- Queries

  PkiId node() {
    return node;
  }

  ReportedView view() {
    return view;
  }

  boolean isPaused() {
    return isPaused;
  }

  /** Returns how the node described itself when it last started, if it has stopped since. */
  Optional<Observation.Started> descriptionIfStopped() {
    return isStopped ? Optional.ofNullable(description) : Optional.empty();
  }

  /** Returns the time at which the node was started. */
  public Instant started() {
    return started;
  }

  /**
   * Returns the name in a peer's certificate or, if that is unknown, the first digits of its
   * PKI-ID.
   */
  public String nameOf(PkiId peer) {
    return nameOf(peer.toString());
  }

  /** Returns the name in a peer's certificate, or empty if it is unknown. */
  Optional<String> findName(PkiId peer) {
    return Optional.ofNullable(names.get(peer.toString()));
  }

  /**
   * Returns the name in a peer's certificate.
   *
   * @param source the peer's PKI-ID as text, or an address, which is returned unchanged
   */
  String nameOf(String source) {
    return names.getOrDefault(source, source);
  }

  /** Returns the orderers from which the node receives blocks, by channel. */
  Map<ChannelId, Endpoint> orderers() {
    return Map.copyOf(orderers);
  }

  /** Returns the open links, oldest first. */
  List<OpenLink> links() {
    return links.values().stream().sorted(Comparator.comparing(OpenLink::since)).toList();
  }

  long sentTo(PkiId peer) {
    return Optional.ofNullable(traffic.get(peer)).map(known -> known.sent().sum()).orElse(0L);
  }

  long receivedFrom(PkiId peer) {
    return Optional.ofNullable(traffic.get(peer)).map(known -> known.received().sum()).orElse(0L);
  }

  /**
   * Returns when and why a peer was last declared alive or dead, or empty if that is no longer
   * known.
   */
  Optional<Decision> lastState(PkiId peer) {
    return peers.lastState(peer);
  }

  /** Returns the most recent decisions about a peer and its endpoint, oldest first. */
  List<Decision> decisions(PkiId peer, Endpoint endpoint) {
    return Stream.concat(peers.of(peer).stream(), endpoints.of(endpoint).stream())
        .sorted(Comparator.comparing(Decision::time))
        .toList();
  }

  /** Returns the recent rejections, newest first. */
  List<Observation.Rejections> rejections() {
    return rejections.all();
  }
}
