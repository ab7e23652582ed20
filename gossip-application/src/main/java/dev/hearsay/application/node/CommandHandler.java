// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.application.node;

import dev.hearsay.application.node.Input.Command;
import dev.hearsay.domain.channel.ChannelState;
import dev.hearsay.domain.connection.Connections;
import dev.hearsay.domain.discovery.Discovery;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.time.Now;

/**
 * Dispatches each of the application's commands to its use case or, if one call is enough, to the
 * domain. A command's ticket identifies the stage that its reply completes.
 */
final class CommandHandler {
  private final JoinChannel join;
  private final LeaveChannel leave;
  private final Publish publish;
  private final Send send;
  private final Subscribe subscribe;
  private final TopicSender topicSender;
  private final TopicReceiver topicReceiver;
  private final Revalidate revalidate;
  private final Stop stop;
  private final LimitMemory limitMemory;
  private final PeerCommands peer;
  private final Discovery discovery;
  private final ChannelState channels;
  private final Connections connections;
  private final ChannelOrder order;
  private final OutputBuffer outputs;

  CommandHandler(
      JoinChannel join,
      LeaveChannel leave,
      Publish publish,
      Send send,
      Subscribe subscribe,
      TopicSender topicSender,
      TopicReceiver topicReceiver,
      Revalidate revalidate,
      Stop stop,
      LimitMemory limitMemory,
      PeerCommands peer,
      Discovery discovery,
      ChannelState channels,
      Connections connections,
      ChannelOrder order,
      OutputBuffer outputs) {
    this.join = join;
    this.leave = leave;
    this.publish = publish;
    this.send = send;
    this.subscribe = subscribe;
    this.topicSender = topicSender;
    this.topicReceiver = topicReceiver;
    this.revalidate = revalidate;
    this.stop = stop;
    this.limitMemory = limitMemory;
    this.peer = peer;
    this.discovery = discovery;
    this.channels = channels;
    this.connections = connections;
    this.order = order;
    this.outputs = outputs;
  }

  void handle(long ticket, Command command, Now now) {
    switch (command) {
      case Command.InChannel inChannel -> dispatchInTurn(ticket, inChannel, now);
      case Command.Immediate immediate -> {
        dispatch(immediate, now);
        outputs.done(ticket);
      }
      case Command.OfPeer ofPeer -> peer.handle(ticket, ofPeer, now);
      case Command.SubscriberRead read -> subscribe.read(read, now);
      case Command.ListInServiceDiscovery(boolean listed) -> {
        channels.listInServiceDiscovery(listed, now);
        channels.whenAllSigned(() -> outputs.done(ticket), now);
      }
      case Command.CountQueued _ ->
          outputs.reply(ticket, new Reply.Queued(connections.queuedMessages()));
    }
  }

  /** A channel's commands wait while the node is joining or leaving that channel. */
  private void dispatchInTurn(long ticket, Command.InChannel command, Now now) {
    ChannelId channel = command.channel();
    if (order.isFull(channel)) {
      outputs.reply(ticket, new Reply.TooManyWaiting(order.waitingIn(channel)));
    } else {
      order.runInTurn(channel, command.dataBytes(), later -> dispatch(ticket, command, later), now);
    }
  }

  private void dispatch(long ticket, Command.InChannel command, Now now) {
    switch (command) {
      case Command.JoinChannel(var config, var mayBeRemoved) ->
          join.begin(ticket, config, mayBeRemoved);
      case Command.LeaveChannel(var channel) -> leave.begin(ticket, channel, now);
      case Command.Gossip message -> publish.gossip(ticket, message, now);
      case Command.Send message -> send.toPeers(ticket, message, now);
      case Command.SendByCriteria message -> send.byCriteria(ticket, message, now);
      case Command.SendToTopic message -> {
        stop.sentData(now);
        topicSender.send(ticket, message, now);
      }
      case Command.UpdateLedgerHeight update -> {
        if (update.wantsSkipped()) {
          channels.fetchSkipped(update.channel());
        } else {
          channels.awaitJudgedUpdates(update.channel());
        }
        boolean isJoined =
            channels.updateLedgerHeight(
                update.channel(), update.height(), update.lastHash(), update.advertised(), now);
        doneIf(isJoined, ticket, update.channel());
      }
      case Command.ShareBelow(var channel, long number) ->
          doneIf(channels.shareBelow(channel, number, now), ticket, channel);
      case Command.WithdrawBlock(var channel, long number) ->
          doneIf(channels.withdrawBlock(channel, number, now), ticket, channel);
      case Command.UpdateChaincodes(var channel, var chaincodes) -> {
        if (channels.updateChaincodes(channel, chaincodes, now)) {
          channels.whenSigned(channel, () -> outputs.done(ticket), now);
        } else {
          outputs.unknownChannel(ticket, channel);
        }
      }
    }
  }

  private void dispatch(Command.Immediate command, Now now) {
    switch (command) {
      case Command.Respond response -> send.response(response, now);
      case Command.Acknowledge acknowledgment -> send.acknowledgment(acknowledgment, now);
      case Command.Subscribe subscription -> subscribe.toChannel(subscription, now);
      case Command.SubscribePassThrough(long id, var interest) -> subscribe.toPeers(id, interest);
      case Command.SubscribeUnclaimed(long id, var interest) -> subscribe.toUnclaimed(id, interest);
      case Command.Decline(var message) -> subscribe.declined(message, now);
      case Command.OpenTopic topic -> topicReceiver.open(topic);
      case Command.Handled result -> {
        stop.sentData(now);
        topicReceiver.handled(result);
      }
      case Command.Unsubscribe(long id) -> {
        subscribe.end(id, now);
        topicReceiver.close(id, now);
      }
      case Command.Suspect(var cleared) -> revalidate.allExcept(cleared, now);
      case Command.Stop(var timeout) -> stop.begin(timeout, now);
      case Command.LimitMemory limits -> limitMemory.to(limits, now);
      case Command.Connect(var seed) -> discovery.connect(seed, now);
      case Command.Contact(var seed) -> discovery.contact(seed, now);
      case Command.UpdateMetadata(var metadata) -> discovery.updateMetadata(metadata, now);
      case Command.LimitStoredBlocks(long maxBytes) -> channels.limitStoredBlocks(maxBytes, now);
      case Command.RequireEveryBlock(var channel, var required) ->
          channels.require(channel, required, now);
    }
  }

  private void doneIf(boolean isJoined, long ticket, ChannelId channel) {
    if (isJoined) {
      outputs.done(ticket);
    } else {
      outputs.unknownChannel(ticket, channel);
    }
  }
}
