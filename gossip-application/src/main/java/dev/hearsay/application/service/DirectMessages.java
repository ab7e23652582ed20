// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.application.node.AckReport;
import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.node.NodePorts;
import dev.hearsay.application.node.Reply;
import dev.hearsay.domain.connection.PeerAddress;
import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Lane;
import dev.hearsay.domain.message.ReceivedMessage;
import dev.hearsay.domain.port.MessageCodec;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Sends the application's messages to selected peers. Selection and encoding run on the caller's
 * thread.
 */
final class DirectMessages {

  private final MessageCodec codec;
  private final int maxMessageBytes;
  private final CommandSender commands;
  private final Function<ChannelId, List<NetworkMember>> members;

  DirectMessages(
      NodePorts ports, CommandSender commands, Function<ChannelId, List<NetworkMember>> members) {
    this.codec = ports.codec();
    this.maxMessageBytes = ports.comm().maxMessageBytes();
    this.commands = commands;
    this.members = members;
  }

  CompletionStage<Void> send(GossipMessage message, List<PeerAddress> targets) {
    targets.forEach(target -> requirePkiId("peers", target));
    return commands.execute(
        new Command.Send(message.channel(), unsigned(message), laneOf(message), targets));
  }

  static void requirePkiId(String name, PeerAddress target) {
    if (target.peer().isNone()) {
      throw new IllegalArgumentException(
          name + ": the peer at " + target.endpoint() + " has no PKI-ID");
    }
  }

  CompletionStage<AckReport> sendByCriteria(GossipMessage message, SendCriteria criteria) {
    if (commands.hasEnded()) {
      return CompletableFuture.failedStage(CommandSender.stopped());
    }
    if (criteria.maxPeers() == 0) {
      return CompletableFuture.completedStage(AckReport.NOBODY);
    }
    // Encode here so that an invalid message fails on the caller's thread, not on the node loop.
    int bytes = unsigned(message).weight();
    List<PeerAddress> candidates =
        members.apply(criteria.channel()).stream()
            .filter(criteria.filter())
            .map(NetworkMember::address)
            .toList();
    return commands
        .request(
            new Command.SendByCriteria(
                message,
                bytes,
                candidates,
                criteria.channel(),
                criteria.maxPeers(),
                criteria.minAck(),
                criteria.timeout()))
        .thenApply(reply -> enough(criteria, reply));
  }

  private static AckReport enough(SendCriteria criteria, Reply reply) {
    if (reply instanceof Reply.TooFewPeers(int found)) {
      throw new NotEnoughPeersException(criteria, found);
    }
    AckReport report = CommandSender.expect(Reply.Acked.class, reply).report();
    if (report.successes() < criteria.minAck()) {
      throw new NotEnoughAcksException(criteria, report);
    }
    return report;
  }

  CompletionStage<Void> respond(ReceivedMessage to, GossipMessage message) {
    return commands.execute(
        new Command.Respond(to.from(), message.channel(), unsigned(message), laneOf(message)));
  }

  CompletionStage<Void> acknowledge(ReceivedMessage message, String error) {
    if (!error.isEmpty()) {
      var _ = encode("error", GossipMessage.of(new Content.Acknowledgement(error)));
    }
    return commands.execute(new Command.Acknowledge(message, error));
  }

  private Envelope unsigned(GossipMessage message) {
    return encode("message", message);
  }

  /** Rejects a message for which the transport would close the link, with all that is queued. */
  private Envelope encode(String name, GossipMessage message) {
    Envelope envelope = Envelope.unsigned(codec.encode(message));
    if (envelope.weight() > maxMessageBytes) {
      throw new IllegalArgumentException(
          "%s of %s bytes; the transport sends at most %s (Comm.maxMessageBytes)"
              .formatted(name, envelope.weight(), maxMessageBytes));
    }
    return envelope;
  }

  private static Lane laneOf(GossipMessage message) {
    return Lane.of(message.content());
  }
}
