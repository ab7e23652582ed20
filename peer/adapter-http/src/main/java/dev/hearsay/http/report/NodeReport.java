// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.http.report;

import dev.hearsay.application.base.WorkMeter.Reading;
import dev.hearsay.application.node.NodeView;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.domain.channel.ChannelPeer;
import dev.hearsay.domain.channel.ChannelView;
import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.EnumText;
import dev.hearsay.domain.peer.delivery.DeliveryView;
import dev.hearsay.domain.peer.delivery.Stall;
import dev.hearsay.http.map.Observation;
import dev.hearsay.http.report.MemberHistory.Decision;
import dev.hearsay.peer.history.ChannelProgress;
import dev.hearsay.peer.history.ChannelProgress.Task;
import dev.hearsay.peer.operate.ChannelStatus;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/**
 * The state of one node, in the form of the JSON objects that the admin API serves. The report
 * reads the node's view, so it does not interfere with the node. Only {@link #links()} sends a
 * command to the node.
 */
public final class NodeReport {
  private static final int COMMAND_SECONDS = 2;

  private final GossipService service;
  private final NodeObserver observer;
  private final NodeView view;
  private final NodeSummary summary;
  private final List<Stall> stalls;
  private final Map<ChannelId, ChannelStatus> ledgers = new TreeMap<>();
  private final Map<PkiId, String> orgs = new HashMap<>();

  /** Creates a snapshot of the state of {@code node}. */
  public NodeReport(ObservedNode node) {
    this.service = node.service();
    this.observer = node.observer();
    this.view = service.view();
    this.summary = NodeSummary.of(view);
    this.stalls = node.stalls().get();
    node.channels().get().forEach(status -> ledgers.put(status.channel(), status));
    view.identities().forEach(known -> orgs.put(known.pkiId(), known.org().mspId()));
  }

  /** Returns a description of the node itself, including the given Hearsay version. */
  public Map<String, Object> node(String version) {
    NetworkMember self = view.self();
    Map<String, Object> json = peer(self.pkiId());
    json.put("organization", view.org().mspId());
    json.put("internalEndpoint", self.internalEndpoint().text());
    json.put("externalEndpoint", self.externalEndpoint().text());
    json.put("version", version);
    json.put("started", observer.started().toString());
    json.put("alive", summary.alive().size());
    json.put("dead", summary.dead().size());
    json.put("links", summary.links());
    return json;
  }

  private Map<String, Object> peer(PkiId id) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("name", observer.nameOf(id));
    json.put("id", id.value().toHex());
    return json;
  }

  // ---- Members

  /** Returns all members, with live members first. */
  public Map<String, Object> members() {
    Map<PkiId, Map<String, Object>> heights = heights();
    return Map.of("members", allMembers().map(member -> member(member, heights)).toList());
  }

  private Stream<NetworkMember> allMembers() {
    return Stream.concat(view.alive().stream(), view.dead().stream());
  }

  private Map<String, Object> member(
      NetworkMember member, Map<PkiId, Map<String, Object>> heights) {
    Optional<Decision> last = observer.lastState(member.pkiId());
    Map<String, Object> json = peer(member.pkiId());
    json.put("organization", orgs.getOrDefault(member.pkiId(), ""));
    json.put("endpoint", member.preferredEndpoint().text());
    json.put("state", EnumText.of(summary.opinionOf(member.pkiId())));
    json.put("since", last.map(Decision::time).orElse(observer.started()).toString());
    json.put("reason", last.map(Decision::reason).orElse(""));
    json.put("height", heights.getOrDefault(member.pkiId(), Map.of()));
    return json;
  }

  /** Returns the heights that each member advertises, by channel. */
  private Map<PkiId, Map<String, Object>> heights() {
    Map<PkiId, Map<String, Object>> heights = new HashMap<>();
    for (ChannelView channel : joined()) {
      for (ChannelPeer peer : channel.peers()) {
        heights
            .computeIfAbsent(peer.member().pkiId(), _ -> new LinkedHashMap<>())
            .put(channel.channel().toString(), peer.properties().ledgerHeight());
      }
    }
    return heights;
  }

  /**
   * Returns the members whose certificate name equals {@code text}. If there are none, returns the
   * members whose PKI-ID starts with {@code text}. Each result includes the decisions about that
   * member.
   */
  public List<Map<String, Object>> findMembers(String text) {
    List<NetworkMember> named =
        allMembers().filter(member -> observer.nameOf(member.pkiId()).equals(text)).toList();
    Stream<NetworkMember> found =
        named.isEmpty()
            ? allMembers().filter(member -> member.pkiId().value().toHex().startsWith(text))
            : named.stream();
    Map<PkiId, Map<String, Object>> heights = heights();
    return found.map(member -> withDecisions(member, heights)).toList();
  }

  private Map<String, Object> withDecisions(
      NetworkMember member, Map<PkiId, Map<String, Object>> heights) {
    Map<String, Object> json = member(member, heights);
    json.put(
        "decisions",
        observer.decisions(member.pkiId(), member.preferredEndpoint()).stream()
            .map(NodeReport::decision)
            .toList());
    return json;
  }

  private static Map<String, Object> decision(Decision decision) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("time", decision.time().toString());
    json.put("decision", decision.text());
    json.put("reason", decision.reason());
    return json;
  }

  // ---- Channels, identities, links and rejections

  private List<ChannelView> joined() {
    return view.channels().stream().filter(channel -> !channel.left()).toList();
  }

  /**
   * Returns the channels that the node is in, the channels whose ledgers have stopped, and the
   * channels in which the node waits for its organization to be added. Also returns why channels
   * make no progress.
   */
  public Map<String, Object> channels() {
    List<Map<String, Object>> channels = new ArrayList<>();
    for (ChannelView channel : view.channels()) {
      ChannelStatus ledger = ledgers.get(channel.channel());
      boolean isOutside = ledger != null && ledger.outside() != null;
      if (isOutside || (channel.left() && (ledger == null || ledger.stopped().isEmpty()))) {
        continue;
      }
      channels.add(
          channel(
              channel.channel(),
              channel.ledgerHeight(),
              channel.config().sequence(),
              channel.peers()));
    }
    for (ChannelStatus status : ledgers.values()) {
      if (status.outside() instanceof ChannelStatus.Outside(long height, long configuration)) {
        channels.add(channel(status.channel(), height, configuration, List.of()));
      }
    }
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("channels", channels);
    json.put("stalls", stalls.stream().map(NodeReport::stall).toList());
    return json;
  }

  private static Map<String, Object> stall(Stall stall) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("channel", stall.channelName());
    json.put("cause", stall.cause().name());
    json.put("message", stall.describe());
    return json;
  }

  private Map<String, Object> channel(
      ChannelId name, long height, long configuration, List<ChannelPeer> peers) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("name", name.toString());
    json.put("height", height);
    json.put("configuration", configuration);
    json.put("peers", peers.stream().map(this::channelPeer).toList());
    Optional.ofNullable(ledgers.get(name)).ifPresent(status -> addStatus(status, json));
    return json;
  }

  private void addStatus(ChannelStatus status, Map<String, Object> json) {
    json.put("leads", status.leader().equals(view.self().pkiId()));
    if (!status.leader().isNone()) {
      json.put("leader", peer(status.leader()));
    }
    Optional<DeliveryView> delivery = Optional.ofNullable(status.delivery());
    json.put(
        "orderer",
        delivery.filter(DeliveryView::isConnected).map(view -> view.orderer().text()).orElse(""));
    json.put("ordererProblem", delivery.map(DeliveryView::problem).orElse(""));
    delivery.ifPresent(view -> json.put("lastOrderedBlock", view.lastBlock().toString()));
    status.firstBlock().ifPresent(first -> json.put("firstBlock", first));
    json.put("lastConfig", status.lastConfig());
    json.put("stopped", status.stopped());
    json.put("waiting", status.waiting());
    json.put("member", status.outside() == null);
    json.put("backfillRemaining", status.backfill().remaining());
    json.put("backfillProblem", status.backfill().describeProblem());
    json.put("progress", status.progress().entrySet().stream().map(NodeReport::task).toList());
  }

  private static Map<String, Object> task(Map.Entry<Task, Reading> entry) {
    Reading reading = entry.getValue();
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("task", entry.getKey().name());
    json.put("done", reading.done());
    json.put("total", reading.total());
    reading.perSecond().ifPresent(rate -> json.put("blocksPerSecond", rate));
    reading.secondsLeft().ifPresent(seconds -> json.put("secondsLeft", seconds));
    json.put("message", ChannelProgress.describe(reading));
    return json;
  }

  private Map<String, Object> channelPeer(ChannelPeer peer) {
    Map<String, Object> json = peer(peer.member().pkiId());
    json.put("height", peer.properties().ledgerHeight());
    return json;
  }

  /** Returns all known identities with their certificate expiration times. */
  public Map<String, Object> identities() {
    return Map.of("identities", view.identities().stream().map(this::identity).toList());
  }

  private Map<String, Object> identity(ValidatedIdentity identity) {
    Map<String, Object> json = peer(identity.pkiId());
    json.put("organization", identity.org().mspId());
    json.put("expires", identity.expiresAt().toString());
    return json;
  }

  /** Returns the open links. The byte counts are totals for all links to the same peer. */
  public Map<String, Object> links() {
    Map<PkiId, Integer> queued = queued();
    List<Map<String, Object>> links = new ArrayList<>();
    for (NodeObserver.OpenLink link : observer.links()) {
      Map<String, Object> json = peer(link.peer());
      json.put("direction", EnumText.of(link.id().direction()));
      json.put("address", link.address());
      json.put("since", link.since().toString());
      json.put("sentBytes", observer.sentTo(link.peer()));
      json.put("receivedBytes", observer.receivedFrom(link.peer()));
      json.put("queued", queued.getOrDefault(link.peer(), 0));
      links.add(json);
    }
    return Map.of("links", links);
  }

  private Map<PkiId, Integer> queued() {
    try {
      return service.queuedMessages().toCompletableFuture().get(COMMAND_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException | TimeoutException stoppedOrBusy) {
      return Map.of();
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
      return Map.of();
    }
  }

  /** Returns the recent rejections, newest first. */
  public Map<String, Object> rejections() {
    return Map.of("rejections", observer.rejections().stream().map(this::rejection).toList());
  }

  private Map<String, Object> rejection(Observation.Rejections entry) {
    GossipEvent.Rejected last = entry.last();
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("time", entry.time().toString());
    json.put("reason", EnumText.of(last.reason()));
    json.put("source", observer.nameOf(last.source()));
    json.put("detail", last.detail());
    json.put("usual", last.reason().isRoutine());
    json.put("count", entry.count());
    return json;
  }
}
