// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.http.map;

import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.EnumText;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;

/** Converts observations to JSON objects. */
public final class ObservationJson {
  private final Function<PkiId, String> names;

  /**
   * Creates a converter.
   *
   * @param names looks up the name of a peer
   */
  public ObservationJson(Function<PkiId, String> names) {
    this.names = names;
  }

  /** Converts an observation to a JSON object. */
  public Map<String, Object> of(Observation observation) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("number", observation.number());
    json.put("millis", observation.millis());
    if (!observation.node().isNone()) {
      json.put("node", id(observation.node()));
    }
    switch (observation.subject()) {
      case Observation.Started(String name, var org, var endpoint) -> {
        json.put("type", "started");
        json.put("name", name);
        json.put("organization", org.mspId());
        json.put("endpoint", endpoint.text());
      }
      case Observation.Stopped _ -> json.put("type", "stopped");
      case Observation.Paused(var isPaused) -> json.put("type", isPaused ? "paused" : "resumed");
      case Observation.OrdererChanged(var channel, var orderer) -> {
        json.put("type", "orderer");
        json.put("channel", channel.toString());
        json.put("orderer", orderer.text());
      }
      case Observation.Fault(String name, long until, var nodes) -> {
        json.put("type", "fault");
        json.put("name", name);
        json.put("until", until);
        json.put("nodes", nodes.stream().map(ObservationJson::id).toList());
      }
      case Observation.Heartbeat(var author, long number, var from) -> {
        json.put("type", "heartbeat");
        json.put("author", id(author));
        json.put("heartbeat", number);
        if (!from.isNone()) {
          json.put("from", id(from));
        }
      }
      case Observation.Heard(var peer) -> {
        json.put("type", "heard");
        json.put("peer", id(peer));
      }
      case Observation.Queued queued -> {
        json.put("type", "queued");
        json.put("message", queued.id());
        json.put("to", id(queued.to()));
        json.put("kind", queued.kind());
        json.put("content", queued.content());
      }
      case Observation.Sent sent -> {
        json.put("type", "message");
        json.put("message", sent.id());
        json.put("to", id(sent.to()));
        json.put("arrival", sent.arrival());
        json.put("lost", sent.lost());
        json.put("kind", sent.kind());
        json.put("content", sent.content());
      }
      case Observation.Refused(long message, var reason, String detail) -> {
        json.put("type", "refused");
        json.put("message", message);
        json.put("reason", EnumText.of(reason));
        json.put("detail", detail);
      }
      case Observation.Rejections rejections -> {
        json.put("type", "rejection");
        json.putAll(fieldsOf(rejections));
      }
      case Observation.Adversary(var peer, var name, var org) -> addIdentity(peer, name, org, json);
      case Observation.Forwarded(var fields) -> fields.forEach(json::putIfAbsent);
      case Observation.Reported(GossipEvent event) -> addEvent(event, json);
    }
    return json;
  }

  /** Returns the fields that a group of rejections has, both in an event and in a snapshot. */
  public static Map<String, Object> fieldsOf(Observation.Rejections rejections) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("reason", EnumText.of(rejections.last().reason()));
    json.put("source", rejections.last().source());
    json.put("detail", rejections.last().detail());
    json.put("usual", rejections.last().reason().isRoutine());
    json.put("count", rejections.count());
    json.put("time", rejections.time().toString());
    return json;
  }

  private static void addIdentity(PkiId peer, String name, OrgId org, Map<String, Object> json) {
    json.put("type", "identity");
    json.put("peer", id(peer));
    json.put("name", name);
    json.put("organization", org.mspId());
  }

  private void addEvent(GossipEvent event, Map<String, Object> json) {
    switch (event) {
      case GossipEvent.IdentityLearned(var peer, var org) ->
          addIdentity(peer, names.apply(peer), org, json);
      case GossipEvent.MemberAlive(var peer, var endpoint, var cause) -> {
        json.put("type", "alive");
        json.put("peer", id(peer));
        json.put("endpoint", endpoint.text());
        json.put("reason", EnumText.of(cause));
      }
      case GossipEvent.MemberDead(var peer, var endpoint, var cause) -> {
        json.put("type", "dead");
        json.put("peer", id(peer));
        json.put("endpoint", endpoint.text());
        json.put("reason", EnumText.of(cause));
      }
      case GossipEvent.MemberForgotten(var peer, var cause) -> {
        json.put("type", "forgotten");
        json.put("peer", id(peer));
        json.put("reason", EnumText.of(cause));
      }
      case GossipEvent.LinkOpened opened -> {
        json.put("type", "link");
        json.put("link", opened.link().toString());
        json.put("peer", id(opened.peer()));
      }
      case GossipEvent.LinkClosed closed -> {
        json.put("type", "unlink");
        json.put("link", closed.link().toString());
        json.put("peer", id(closed.peer()));
        json.put("reason", closed.cause());
      }
      case GossipEvent.LedgerHeight(var channel, long height) -> {
        json.put("type", "height");
        json.put("channel", channel.toString());
        json.put("height", height);
      }
      case GossipEvent.BlockDelivered block -> {
        json.put("type", "block");
        json.put("channel", block.channel().toString());
        json.put("block", block.number());
        if (!block.from().isNone()) {
          json.put("from", id(block.from()));
        }
        json.put("route", EnumText.of(block.route()));
        json.put("bytes", block.bytes());
      }
      default -> json.put("type", "other");
    }
  }

  private static String id(PkiId peer) {
    return peer.value().toHex();
  }
}
