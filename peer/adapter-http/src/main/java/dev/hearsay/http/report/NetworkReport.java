// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.http.report;

import dev.hearsay.application.node.NodeView;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.http.map.Observation;
import dev.hearsay.http.map.ObservationJson;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Several nodes' views of their network, as JSON objects for the live map.
 *
 * @param nodes all nodes that are known to at least one observed node
 * @param views the view of each observed node
 * @param silent the observed nodes in other processes that do not respond
 */
public record NetworkReport(
    List<Map<String, Object>> nodes,
    List<Map<String, Object>> views,
    List<Map<String, Object>> silent) {

  /** Makes unmodifiable copies of the lists. */
  public NetworkReport {
    nodes = List.copyOf(nodes);
    views = List.copyOf(views);
    silent = List.copyOf(silent);
  }

  /** Returns a snapshot of the given nodes' views. */
  static NetworkReport of(Collection<ObservedNode> observed, Collection<NodeObserver> observers) {
    Nodes known = new Nodes();
    List<Map<String, Object>> views = observed.stream().map(known::view).toList();
    observers.forEach(known::addIfStopped);
    return new NetworkReport(List.copyOf(known.nodes.values()), views, List.of());
  }

  /**
   * Merges the reports of other processes. If several report the same node, the first description
   * with an organization is used.
   *
   * @param reports JSON objects with the fields {@code nodes}, {@code views} and {@code silent}
   */
  public static NetworkReport merge(List<Map<String, Object>> reports) {
    Map<String, Map<String, Object>> nodes = new LinkedHashMap<>();
    objectsIn(reports, "nodes")
        .forEach(node ->
            nodes.merge(
                String.valueOf(node.get("id")),
                node,
                (first, next) -> "".equals(first.get("organization")) ? next : first));
    return new NetworkReport(
        List.copyOf(nodes.values()),
        objectsIn(reports, "views").toList(),
        objectsIn(reports, "silent").toList());
  }

  @SuppressWarnings("unchecked") // JSON objects have string keys.
  private static Stream<Map<String, Object>> objectsIn(
      List<Map<String, Object>> reports, String field) {
    return reports.stream()
        .flatMap(
            report -> report.get(field) instanceof List<?> list ? list.stream() : Stream.empty())
        .filter(Map.class::isInstance)
        .map(object -> (Map<String, Object>) object);
  }

  /** Collects the known nodes while the views are converted to JSON. */
  private static final class Nodes {
    private final Map<PkiId, Map<String, Object>> nodes = new LinkedHashMap<>();

    private Map<String, Object> view(ObservedNode node) {
      NodeView view = node.service().view();
      ReportedView reported = node.observer().view();
      reported.organizations.forEach((peer, org) -> {
        node(peer).put("organization", org.mspId());
        node(peer).put("name", node.observer().nameOf(peer));
      });
      Map<String, Object> self = node(view.self().pkiId());
      self.put("endpoint", view.self().preferredEndpoint().text());
      self.put("running", !view.stopped());
      Map<String, Object> json = new LinkedHashMap<>();
      json.put("node", id(view.self().pkiId()));
      addMembers(reported, json);
      json.put("links", node.observer().links().stream().map(NetworkReport::link).toList());
      json.put("heights", heights(view, reported));
      Map<String, Object> orderers = new TreeMap<>();
      node.observer()
          .orderers()
          .forEach((channel, orderer) -> orderers.put(channel.toString(), orderer.text()));
      json.put("orderers", orderers);
      json.put("paused", node.observer().isPaused());
      json.put("rejections", rejections(node.observer()));
      return json;
    }

    private void addIfStopped(NodeObserver observer) {
      observer
          .descriptionIfStopped()
          .ifPresent(stopped -> {
            Map<String, Object> json = node(observer.node());
            json.put("name", stopped.name());
            json.put("organization", stopped.org().mspId());
            json.put("endpoint", stopped.endpoint().text());
            json.put("running", false);
          });
    }

    private Map<String, Object> node(PkiId id) {
      return nodes.computeIfAbsent(id, _ -> unknown(id));
    }

    private static Map<String, Object> unknown(PkiId id) {
      Map<String, Object> json = new LinkedHashMap<>();
      json.put("id", id(id));
      json.put("name", id.toString());
      json.put("organization", "");
      json.put("endpoint", "");
      json.put("running", true);
      return json;
    }

    private void addMembers(ReportedView view, Map<String, Object> json) {
      Set<String> alive = new TreeSet<>();
      Map<String, Object> endpoints = new TreeMap<>();
      Map<String, Object> reasonsForDeath = new TreeMap<>();
      view.members.forEach((peer, member) -> {
        node(peer).put("endpoint", member.endpoint().text());
        endpoints.put(id(peer), member.endpoint().text());
        if (member.isAlive()) {
          alive.add(id(peer));
        } else {
          reasonsForDeath.put(id(peer), member.reason());
        }
      });
      json.put("alive", List.copyOf(alive));
      json.put("dead", List.copyOf(reasonsForDeath.keySet()));
      json.put("endpoints", endpoints);
      json.put("reasons", reasonsForDeath);
    }
  }

  /** Returns the recent rejections, newest first, with only one group for each routine reason. */
  private static List<Map<String, Object>> rejections(NodeObserver observer) {
    Set<Rejection> listed = EnumSet.noneOf(Rejection.class);
    List<Map<String, Object>> rejections = new ArrayList<>();
    for (Observation.Rejections group : observer.rejections()) {
      Rejection reason = group.last().reason();
      if (!reason.isRoutine() || listed.add(reason)) {
        rejections.add(ObservationJson.fieldsOf(group));
      }
    }
    return rejections;
  }

  private static Map<String, Object> link(NodeObserver.OpenLink link) {
    return Map.of("link", link.id().toString(), "peer", id(link.peer()));
  }

  /** No event says that the node has left a channel, so its own view supplies the channels. */
  private static Map<String, Object> heights(NodeView view, ReportedView reported) {
    Map<String, Object> heights = new LinkedHashMap<>();
    NodeSummary.of(view)
        .heights()
        .forEach((channel, height) ->
            heights.put(channel.toString(), reported.heights.getOrDefault(channel, height)));
    return heights;
  }

  private static String id(PkiId peer) {
    return peer.value().toHex();
  }
}
