// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.http.report;

import dev.hearsay.application.node.NodeView;
import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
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
      for (ValidatedIdentity identity : view.identities()) {
        node(identity.pkiId()).put("organization", identity.org().mspId());
        node(identity.pkiId()).put("name", node.observer().nameOf(identity.pkiId()));
      }
      view.alive().forEach(this::located);
      view.dead().forEach(this::located);
      located(view.self());
      node(view.self().pkiId()).put("running", !view.stopped());
      NodeSummary summary = NodeSummary.of(view);
      Map<String, Object> json = new LinkedHashMap<>();
      json.put("node", id(summary.self()));
      json.put("alive", ids(summary.alive()));
      json.put("dead", ids(summary.dead()));
      Map<String, Object> endpoints = new TreeMap<>();
      Stream.concat(view.alive().stream(), view.dead().stream())
          .forEach(member -> endpoints.put(id(member.pkiId()), member.preferredEndpoint().text()));
      json.put("endpoints", endpoints);
      json.put("links", node.observer().links().stream().map(NetworkReport::link).toList());
      json.put("heights", heights(summary));
      Map<String, Object> orderers = new TreeMap<>();
      node.observer()
          .orderers()
          .forEach((channel, orderer) -> orderers.put(channel.toString(), orderer.text()));
      json.put("orderers", orderers);
      json.put("paused", node.observer().isPaused());
      json.put("reasons", reasons(summary.dead(), node.observer()));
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

    private void located(NetworkMember member) {
      node(member.pkiId()).put("endpoint", member.preferredEndpoint().text());
    }
  }

  /** Returns why each of the given members was declared dead, as far as that is still known. */
  private static Map<String, Object> reasons(Collection<PkiId> dead, NodeObserver observer) {
    Map<String, Object> reasons = new LinkedHashMap<>();
    for (PkiId member : dead) {
      observer.lastState(member).ifPresent(decision -> reasons.put(id(member), decision.reason()));
    }
    return reasons;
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

  private static Map<String, Object> heights(NodeSummary node) {
    Map<String, Object> heights = new LinkedHashMap<>();
    node.heights().forEach((channel, height) -> heights.put(channel.toString(), height));
    return heights;
  }

  private static List<String> ids(Collection<PkiId> members) {
    return members.stream().map(NetworkReport::id).toList();
  }

  private static String id(PkiId peer) {
    return peer.value().toHex();
  }
}
