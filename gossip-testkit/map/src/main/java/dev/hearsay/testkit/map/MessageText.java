// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.map;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.PullType;
import dev.hearsay.domain.parts.BlockParts;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.Simulation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Describes a simulation's messages in human-readable form. */
final class MessageText {
  private final Simulation simulation;

  MessageText(Simulation simulation) {
    this.simulation = simulation;
  }

  /**
   * Returns a message's category, which the live map uses to decide whether to show the message.
   */
  String kind(Content content) {
    return switch (content) {
      case Content.AliveMessage ignored -> "heartbeat";
      case Content.StateInfo ignored -> "state info";
      case Content.StateInfoSnapshot ignored -> "state info";
      case Content.GossipHello ignored -> "request";
      case Content.DataRequest ignored -> "request";
      case Content.MembershipRequest ignored -> "request";
      case Content.RemoteStateRequest ignored -> "request";
      case Content.StateInfoPullRequest ignored -> "request";
      case Content.RemotePrivateDataRequest ignored -> "request";
      case Content.DataDigest ignored -> "digest";
      case Content.DataMessage ignored -> "block";
      case Content.RemoteStateResponse ignored -> "block";
      case Content.DataUpdate update when update.type() == PullType.BLOCK -> "block";
      default -> "other";
    };
  }

  /**
   * Returns a message's content, keyed by field name. The first entry is the name of the message.
   */
  Map<String, String> fields(GossipMessage message) {
    return BlockParts.isPartMessage(message)
        ? fieldsOfParts(message.content())
        : fields(message.content());
  }

  private Map<String, String> fieldsOfParts(Content content) {
    Map<String, String> fields = new LinkedHashMap<>();
    switch (content) {
      case Content.DataDigest digest ->
          fields.put(
              "message",
              "DataDigest: block " + Long.toUnsignedString(digest.nonce()) + " follows in parts");
      case Content.DataUpdate update -> {
        // A part consists of the block's announcement, followed by the bytes of the part.
        fields.put("message", "DataUpdate: here is one part of a block");
        if (simulation.decode(update.data().getFirst()).content()
            instanceof Content.DataDigest announcement) {
          fields.put("block", Long.toUnsignedString(announcement.nonce()));
        }
        fields.put("part", String.valueOf(update.nonce()));
        fields.put("bytes", String.valueOf(update.data().getLast().payload().length()));
      }
      default -> fields.put("message", "DataRequest: these are the parts that I still need");
    }
    return fields;
  }

  /** Describes the blocks in a response to a pull or to a state transfer request. */
  private static void addBlocks(List<Content.Payload> blocks, Map<String, String> fields) {
    fields.put(
        "blocks",
        blocks.isEmpty()
            ? "none"
            : blocks.stream()
                .map(payload -> Long.toUnsignedString(payload.number()))
                .collect(Collectors.joining(", ")));
    fields.put(
        "bytes",
        String.valueOf(blocks.stream().mapToLong(payload -> payload.block().length()).sum()));
  }

  private List<Content.Payload> blocksIn(Content.DataUpdate update) {
    List<Content.Payload> blocks = new ArrayList<>();
    for (Envelope envelope : update.data()) {
      if (simulation.decode(envelope).content() instanceof Content.DataMessage block) {
        blocks.add(block.payload());
      }
    }
    return blocks;
  }

  private Map<String, String> fields(Content content) {
    Map<String, String> fields = new LinkedHashMap<>();
    switch (content) {
      case Content.AliveMessage alive -> {
        fields.put("message", "AliveMessage");
        fields.put("author", nameOf(alive.author()));
        fields.put("endpoint", alive.membership().externalEndpoint().text());
        fields.put("sequence number", String.valueOf(alive.time().sequence()));
      }
      case Content.StateInfo state -> {
        fields.put("message", "StateInfo");
        fields.put("author", nameOf(state.pkiId()));
        fields.put("ledger height", String.valueOf(state.properties().ledgerHeight()));
      }
      case Content.StateInfoSnapshot snapshot -> {
        fields.put("message", "StateInfoSnapshot");
        fields.put("state infos", String.valueOf(snapshot.elements().size()));
      }
      case Content.MembershipRequest ignored ->
          fields.put("message", "MembershipRequest: which members do you know?");
      case Content.MembershipResponse response -> {
        fields.put("message", "MembershipResponse");
        fields.put("alive", String.valueOf(response.alive().size()));
        fields.put("dead", String.valueOf(response.dead().size()));
      }
      case Content.GossipHello hello ->
          fields.put("message", "GossipHello: which " + items(hello) + " do you have?");
      case Content.DataDigest digest -> {
        fields.put("message", "DataDigest: I have these " + items(digest));
        fields.put("digests", digests(digest.digests(), digest.type()));
      }
      case Content.DataRequest request -> {
        fields.put("message", "DataRequest: send me these " + items(request));
        fields.put("digests", digests(request.digests(), request.type()));
      }
      case Content.DataUpdate update -> {
        fields.put("message", "DataUpdate: here are the " + items(update));
        if (update.type() == PullType.BLOCK) {
          addBlocks(blocksIn(update), fields);
        } else {
          fields.put("identities", String.valueOf(update.data().size()));
        }
      }
      case Content.DataMessage block -> {
        fields.put("message", "DataMessage");
        fields.put("block", Long.toUnsignedString(block.payload().number()));
        fields.put("bytes", String.valueOf(block.payload().block().length()));
      }
      case Content.RemoteStateRequest request -> {
        fields.put("message", "RemoteStateRequest: send me these blocks");
        fields.put("blocks", request.first() + " to " + request.last());
      }
      case Content.RemoteStateResponse response -> {
        fields.put("message", "RemoteStateResponse");
        addBlocks(response.payloads(), fields);
      }
      case Content.ConnEstablish handshake -> {
        fields.put("message", "ConnEstablish: this is who I am");
        fields.put("peer", nameOf(handshake.pkiId()));
      }
      case Content.StateInfoPullRequest ignored ->
          fields.put("message", "StateInfoPullRequest: which state infos do you have?");
      case Content.Empty ignored -> fields.put("message", "Empty");
      case Content.Acknowledgement ignored -> fields.put("message", "Acknowledgement");
      case Content.PeerIdentityMessage ignored -> fields.put("message", "PeerIdentity");
      case Content.LeadershipMessage ignored -> fields.put("message", "LeadershipMessage");
      case Content.PrivateDataMessage ignored -> fields.put("message", "PrivateDataMessage");
      case Content.RemotePrivateDataRequest ignored ->
          fields.put("message", "RemotePrivateDataRequest");
      case Content.RemotePrivateDataResponse ignored ->
          fields.put("message", "RemotePrivateDataResponse");
    }
    return fields;
  }

  private String nameOf(PkiId peer) {
    return simulation.nodes().stream()
        .filter(node -> node.pkiId().equals(peer))
        .map(SimulatedNode::name)
        .findFirst()
        .orElse(peer.toString());
  }

  private static String items(Content.Pull pull) {
    return pull.type() == PullType.BLOCK ? "blocks" : "identities";
  }

  /** Formats digests. A block's digest is its number. */
  private static String digests(List<Bytes> digests, PullType type) {
    return digests.isEmpty()
        ? "none"
        : type == PullType.BLOCK
            ? digests.stream().map(Bytes::toUtf8).collect(Collectors.joining(", "))
            : String.valueOf(digests.size());
  }
}
