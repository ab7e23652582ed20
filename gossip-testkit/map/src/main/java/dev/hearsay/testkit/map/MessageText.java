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

  /** The name of a message, followed by its fields. */
  private static final class Fields {
    private final Map<String, String> values = new LinkedHashMap<>();

    Fields(String message) {
      values.put("message", message);
    }

    Fields with(String name, Object value) {
      values.put(name, value.toString());
      return this;
    }

    /** Adds the blocks in a response to a pull or to a state transfer request. */
    Fields withBlocks(List<Content.Payload> blocks) {
      List<String> numbers =
          blocks.stream().map(payload -> Long.toUnsignedString(payload.number())).toList();
      return with("blocks", blocks.isEmpty() ? "none" : String.join(", ", numbers))
          .with("bytes", blocks.stream().mapToLong(payload -> payload.block().length()).sum());
    }
  }

  MessageText(Simulation simulation) {
    this.simulation = simulation;
  }

  /**
   * Returns a message's category, which the live map uses to decide whether to show the message.
   */
  String kind(Content content) {
    return switch (content) {
      case Content.AliveMessage _ -> "heartbeat";
      case Content.StateInfo _ -> "state info";
      case Content.StateInfoSnapshot _ -> "state info";
      case Content.GossipHello _ -> "request";
      case Content.DataRequest _ -> "request";
      case Content.MembershipRequest _ -> "request";
      case Content.RemoteStateRequest _ -> "request";
      case Content.StateInfoPullRequest _ -> "request";
      case Content.RemotePrivateDataRequest _ -> "request";
      case Content.DataDigest _ -> "digest";
      case Content.DataMessage _ -> "block";
      case Content.RemoteStateResponse _ -> "block";
      case Content.DataUpdate update when update.type() == PullType.BLOCK -> "block";
      default -> "other";
    };
  }

  /**
   * Returns a message's content, keyed by field name. The first entry is the name of the message.
   */
  Map<String, String> fields(GossipMessage message) {
    Content content = message.content();
    if (BlockParts.isPartMessage(message)) {
      return describePart(content).values;
    }
    return content instanceof Content.DataDigest && message.nonce() != 0
        ? new Fields("DataDigest: leave the next blocks to me").values
        : describe(content).values;
  }

  private Fields describePart(Content content) {
    return switch (content) {
      case Content.DataDigest digest ->
          new Fields(
              "DataDigest: block " + Long.toUnsignedString(digest.nonce()) + " follows in parts");
      case Content.DataUpdate update -> {
        // A part consists of the block's announcement, followed by the bytes of the part.
        Fields fields = new Fields("DataUpdate: here is one part of a block");
        if (simulation.decode(update.data().getFirst()).content()
            instanceof Content.DataDigest announcement) {
          fields.with("block", Long.toUnsignedString(announcement.nonce()));
        }
        int bytes = update.data().get(1).payload().length();
        yield fields.with("part", update.nonce()).with("bytes", bytes);
      }
      default -> new Fields("DataRequest: these are the parts that I still need, if any");
    };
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

  private Fields describe(Content content) {
    return switch (content) {
      case Content.AliveMessage alive ->
          new Fields("AliveMessage")
              .with("author", nameOf(alive.author()))
              .with("endpoint", alive.membership().externalEndpoint().text())
              .with("sequence number", alive.time().sequence());
      case Content.StateInfo state ->
          new Fields("StateInfo")
              .with("author", nameOf(state.pkiId()))
              .with("ledger height", state.properties().ledgerHeight());
      case Content.StateInfoSnapshot snapshot ->
          new Fields("StateInfoSnapshot").with("state infos", snapshot.elements().size());
      case Content.MembershipRequest _ ->
          new Fields("MembershipRequest: which members do you know?");
      case Content.MembershipResponse response ->
          new Fields("MembershipResponse")
              .with("alive", response.alive().size())
              .with("dead", response.dead().size());
      case Content.GossipHello hello ->
          new Fields("GossipHello: which " + items(hello) + " do you have?");
      case Content.DataDigest digest ->
          new Fields("DataDigest: I have these " + items(digest))
              .with("digests", digests(digest.digests(), digest.type()));
      case Content.DataRequest request ->
          new Fields("DataRequest: send me these " + items(request))
              .with("digests", digests(request.digests(), request.type()));
      case Content.DataUpdate update when update.type() == PullType.BLOCK ->
          new Fields("DataUpdate: here are the blocks").withBlocks(blocksIn(update));
      case Content.DataUpdate update ->
          new Fields("DataUpdate: here are the identities")
              .with("identities", update.data().size());
      case Content.DataMessage block ->
          new Fields("DataMessage")
              .with("block", Long.toUnsignedString(block.payload().number()))
              .with("bytes", block.payload().block().length());
      case Content.RemoteStateRequest request ->
          new Fields("RemoteStateRequest: send me these blocks")
              .with("blocks", request.first() + " to " + request.last());
      case Content.RemoteStateResponse response ->
          new Fields("RemoteStateResponse").withBlocks(response.payloads());
      case Content.ConnEstablish handshake ->
          new Fields("ConnEstablish: this is who I am").with("peer", nameOf(handshake.pkiId()));
      case Content.StateInfoPullRequest _ ->
          new Fields("StateInfoPullRequest: which state infos do you have?");
      case Content.Empty _ -> new Fields("Empty");
      case Content.Acknowledgement _ -> new Fields("Acknowledgement");
      case Content.PeerIdentityMessage _ -> new Fields("PeerIdentity");
      case Content.LeadershipMessage _ -> new Fields("LeadershipMessage");
      case Content.PrivateDataMessage _ -> new Fields("PrivateDataMessage");
      case Content.RemotePrivateDataRequest _ -> new Fields("RemotePrivateDataRequest");
      case Content.RemotePrivateDataResponse _ -> new Fields("RemotePrivateDataResponse");
    };
  }

  private String nameOf(PkiId peer) {
    return simulation.ownerOf(peer).map(SimulatedNode::name).orElse(peer.toString());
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
