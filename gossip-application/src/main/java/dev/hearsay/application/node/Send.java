// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.application.node;

import dev.hearsay.application.node.Input.Command;
import dev.hearsay.domain.channel.ChannelState;
import dev.hearsay.domain.connection.Connections;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.time.Now;
import java.util.HashSet;
import java.util.Set;

/**
 * The use cases that send a message to particular peers: {@code send}, {@code sendByCriteria}, and
 * the response to, or acknowledgment of, a received message. Each one tells {@link Stop} that a
 * message may be in transit.
 */
final class Send {
  private final Connections connections;
  private final ChannelState channels;
  private final AcknowledgedSends acknowledgedSends;
  private final Stop stop;
  private final OutputBuffer outputs;

  Send(
      Connections connections,
      ChannelState channels,
      AcknowledgedSends acknowledgedSends,
      Stop stop,
      OutputBuffer outputs) {
    this.connections = connections;
    this.channels = channels;
    this.acknowledgedSends = acknowledgedSends;
    this.stop = stop;
    this.outputs = outputs;
  }

  /** Queues a message for each target, and does not wait for it to leave. */
  void toPeers(long ticket, Command.Send message, Now now) {
    stop.sentData(now);
    message
        .targets()
        .forEach(target -> connections.send(target, message.envelope(), message.lane(), now));
    outputs.done(ticket);
  }

  /** The candidates were selected on the caller's thread, and may have left the channel since. */
  void byCriteria(long ticket, Command.SendByCriteria message, Now now) {
    stop.sentData(now);
    ChannelId channel = message.among();
    if (channel.isNone()) {
      acknowledgedSends.begin(ticket, message, _ -> true, now);
    } else if (channels.isJoined(channel)) {
      acknowledgedSends.begin(ticket, message, peersOf(channel)::contains, now);
    } else {
      outputs.unknownChannel(ticket, channel);
    }
  }

  private Set<PkiId> peersOf(ChannelId channel) {
    Set<PkiId> peers = new HashSet<>();
    channels.view(channel).orElseThrow().peers().forEach(peer -> peers.add(peer.member().pkiId()));
    return peers;
  }

  void response(Command.Respond response, Now now) {
    stop.sentData(now);
    connections.respond(response.to(), response.envelope(), response.lane(), now);
  }

  void acknowledgment(Command.Acknowledge acknowledgment, Now now) {
    stop.sentData(now);
    connections.acknowledge(acknowledgment.message(), acknowledgment.error(), now);
  }
}
