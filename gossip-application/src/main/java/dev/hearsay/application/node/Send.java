// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.application.node;

import dev.hearsay.application.node.Input.Command;
import dev.hearsay.domain.channel.ChannelState;
import dev.hearsay.domain.connection.Connections;
import dev.hearsay.domain.connection.PeerAddress;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The use cases that send a message to particular peers: {@code send}, {@code sendByCriteria}, and
 * the response to, or acknowledgment of, a received message. Each one tells {@link Stop} that a
 * message may be in transit. A channel's message is not sent to a peer that a configuration update
 * has excluded, and waits while the peer has no verdict.
 */
final class Send {

  static final String NOT_CLEARED = "not verified under the channel's new configuration";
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
    for (PeerAddress target : message.targets()) {
      Consumer<Now> send = at -> connections.send(target, message.envelope(), message.lane(), at);
      ifCleared(message.channel(), target.peer(), message.dataBytes(), send, now);
    }
    outputs.done(ticket);
  }

  private void ifCleared(ChannelId channel, PkiId peer, int bytes, Consumer<Now> send, Now now) {
    channels.sendIfCleared(
        channel, peer, bytes, Duration.ZERO, send.andThen(stop::sentData), () -> {}, now);
  }

  /** The candidates were selected on the caller's thread, and may have left the channel since. */
  void byCriteria(long ticket, Command.SendByCriteria message, Now now) {
    stop.sentData(now);
    ChannelId channel = message.among();
    AcknowledgedSends.Sender sender = (target, token, at) -> acked(message, target, token, at);
    if (channel.isNone()) {
      acknowledgedSends.begin(ticket, message, _ -> true, sender, now);
    } else if (channels.isJoined(channel)) {
      acknowledgedSends.begin(ticket, message, peersOf(channel)::contains, sender, now);
    } else {
      outputs.unknownChannel(ticket, channel);
    }
  }

  /** The wait for a peer's verdict counts toward the timeout. */
  private void acked(Command.SendByCriteria command, PeerAddress target, long token, Now now) {
    Duration timeout = command.timeout();
    Consumer<Now> send =
        at ->
            connections.sendAcked(
                target, token, command.message(), timeout.minus(at.since(now.elapsedNanos())), at);
    Runnable onDrop = () -> acknowledgedSends.acknowledged(token, NOT_CLEARED);
    channels.sendIfCleared(
        command.channel(), target.peer(), command.dataBytes(), timeout, send, onDrop, now);
  }

  private Set<PkiId> peersOf(ChannelId channel) {
    Set<PkiId> peers = new HashSet<>();
    channels.view(channel).orElseThrow().peers().forEach(peer -> peers.add(peer.member().pkiId()));
    return peers;
  }

  void response(Command.Respond response, Now now) {
    Consumer<Now> send =
        at -> connections.respond(response.to(), response.envelope(), response.lane(), at);
    ifCleared(response.channel(), response.to().peer().pkiId(), response.dataBytes(), send, now);
  }

  void acknowledgment(Command.Acknowledge acknowledgment, Now now) {
    stop.sentData(now);
    connections.acknowledge(acknowledgment.message(), acknowledgment.error(), now);
  }
}
